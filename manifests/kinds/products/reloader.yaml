name: Reloader
ran: 1.4.22
source: github.com/stakater/Reloader
envPrefixes: [STAKATER_]
