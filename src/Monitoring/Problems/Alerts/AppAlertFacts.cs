namespace Jarvis.Monitoring.Problems;

/// <summary>The apps that an alert of a guest is about, the latest to fail first.</summary>
internal sealed record AppAlertFacts(IReadOnlyList<AlertedApp> Apps);

/// <summary>An app in an alert. Its name is untrusted text.</summary>
internal sealed record AlertedApp(string Id, string Name, string Detail);
