actions: 0
participants: 3
duration: 3s..4s
lastRestarts: 0%
