namespace Jarvis.Monitoring.Problems;

/// <summary>The app that an alert of a guest is about, or the apps of a Docker engine that is down.</summary>
internal sealed record AppAlertFacts(IReadOnlyList<AlertedApp> Apps);

/// <summary>An app in an alert. Its name is untrusted text.</summary>
internal sealed record AlertedApp(string Id, string Name, string Detail);
