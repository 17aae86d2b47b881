namespace Jarvis.Maintenance.Apps;

internal readonly record struct AppUpdate(AppUpdateStatus Status, string? Note = null, string? NewerVersion = null);
