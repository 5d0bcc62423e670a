migration: CREATE TABLE IF NOT EXISTS notes (text text)
preStopSeconds: 5
