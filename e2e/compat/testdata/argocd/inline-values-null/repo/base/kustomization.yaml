helmCharts:
- name: top
  namespace: chart
  valuesInline:
    global:
