namespace Jarvis.Server.Apps;

internal readonly record struct AppUpdate(AppUpdateStatus Status, string? Note = null, string? NewerVersion = null);
