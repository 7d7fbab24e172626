helmCharts: [{name: c}]
