package compat

func flux() Tool { return Tool{Name: "flux"} }
