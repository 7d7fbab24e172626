# Clusters are down at night and on weekends, and ready by eight in the morning, except on
# holidays. Preview: refloat schedule simulate -f examples/schedules/office-hours.yaml
apiVersion: refloat.dev/v1beta1
kind: RecoverySchedule
metadata: {name: office-hours, namespace: default}
spec:
  planSelector: {matchLabels: {tier: dev}}   # or planRef: {name: shop}
  timeZone: Europe/Rome                      # an IANA name; the default is UTC
  teardown: {cron: "0 20 * * 1-5"}           # or a list: "Mon-Thu 20:00, Fri 23:00"
  rebuild: {readyBy: "0 8 * * 1-5"}          # or cron: when to start
  calendar: {exceptConfigMapRef: {name: holidays, key: it.ics}}
  concurrency: 20
---
apiVersion: v1
kind: ConfigMap
metadata: {name: holidays, namespace: default}
data:
  it.ics: |
    BEGIN:VCALENDAR
    VERSION:2.0
    PRODID:-//Example//Holidays//EN
    BEGIN:VEVENT
    UID:immacolata@example.com
    DTSTAMP:20200101T000000Z
    DTSTART;VALUE=DATE:20201208
    RRULE:FREQ=YEARLY
    SUMMARY:Immacolata
    END:VEVENT
    BEGIN:VEVENT
    UID:natale@example.com
    DTSTAMP:20200101T000000Z
    DTSTART;VALUE=DATE:20201225
    DTEND;VALUE=DATE:20201227
    RRULE:FREQ=YEARLY
    SUMMARY:Natale
    END:VEVENT
    END:VCALENDAR
