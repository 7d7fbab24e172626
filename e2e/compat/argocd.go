package compat

func argoCD() Tool { return Tool{Name: "argocd"} }
