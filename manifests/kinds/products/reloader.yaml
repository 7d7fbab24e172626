name: Reloader
source: github.com/stakater/Reloader
envPrefixes: [STAKATER_]
