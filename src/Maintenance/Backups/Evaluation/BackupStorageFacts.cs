namespace Jarvis.Maintenance.Backups;

/// <summary>The storage of a guest's overdue or unusable backups. It keeps the alert in its group while the storage is unreadable.</summary>
internal sealed record BackupStorageFacts(string Storage);
