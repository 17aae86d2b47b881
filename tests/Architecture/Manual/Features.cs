namespace Jarvis.Architecture.Manual;

/// <summary>Assigns the product's types to the headings of the generated pages.</summary>
internal static class Features
{
    /// <summary>Heading => prefixes of type names, below <c>Jarvis.Server</c> or <c>Jarvis</c>. The longest prefix wins.</summary>
    private static readonly Dictionary<string, string[]> Prefixes = new()
    {
        ["Apps"] = ["Apps"],
        ["Assistant"] = ["Assistant", "LanguageModels", "Search", "WebAccess", "Cli.Eval"],
        ["Automatic fixes and runbooks"] =
        [
            "Monitoring.Remediation",
            "Monitoring.Runbooks",
            "Backups.Alerts.Re",
            "Platform.Inputs.YamlText",
        ],
        ["Backup servers"] = ["Backups.Pbs"],
        ["Backups"] = ["Backups"],
        ["Capacity and storage"] =
        [
            "Capacity",
            "Automation.DiskSpace",
            "Clusters.Actions.ThinPoolGuard",
            "Clusters.Rules",
            "Monitoring.Detection.Forecast",
            "Operations.Storages",
        ],
        ["Change history"] = ["Investigation.Changes", "Clusters.Activities", "Clusters.History"],
        ["Clusters and nodes"] = ["Clusters", "Operations.Nodes", "Monitoring.Checks", "Monitoring.Detection"],
        ["Diagnosis and investigations"] = ["Investigation"],
        ["File restore and host configuration"] =
        [
            "Backups.FileRestore",
            "Backups.HostConfig",
            "Hosts.ConfigFiles",
            "Platform.Formatting.TextDiff",
        ],
        ["Guests"] =
        [
            "Operations",
            "Automation.Bulk",
            "Backups.Deletion",
            "Clusters.Identity",
            "Clusters.Queries.Guests",
        ],
        ["Inside guests"] = ["Automation.GuestChanges"],
        ["Jarvis itself"] = ["Cli", "Platform", "Backups.SelfBackups"],
        ["Jobs"] = ["Automation.Jobs", "Safety.Job", "Safety.SafetyStore"],
        ["Known errors"] = ["Clusters.KnownErrors", "Monitoring.Patrol"],
        ["MCP and OAuth"] = ["Mcp", "Gate.OAuth"],
        ["Notifications and Telegram"] = ["Notifications", "Messaging", "SelfMonitor"],
        ["Power and UPS"] = ["Automation.Power", "Ups"],
        ["Problems and recommendations"] = ["Monitoring"],
        ["Restore tests"] = ["Backups.Drills"],
        ["Safety and approvals"] = ["Safety", "Gate", "Clusters.Dependencies"],
        ["Schedules"] = ["Automation.Schedules", "Operations.Snapshots.ManagedSnapshot"],
        ["Sensors"] = ["Hosts.Temperatures", "Monitoring.Checks.SensorCheck"],
        ["Service checks"] = ["Monitoring.ServiceChecks"],
        ["Smart home and cameras"] = ["Home", "Cameras", "Auth.Sessions.SignedUrl"],
        ["SSH, files and terminals"] = ["Hosts"],
        ["Standing requests"] = ["Assistant.StandingRequests", "Platform.Scheduling"],
        ["Updates"] =
        [
            "Automation.GuestUpdates",
            "Automation.RestorePoints",
            "Automation.PendingUpdates",
            "Automation.RollingUpdates",
            "Operations.Packages",
            "Operations.Upkeep",
        ],
        ["Users and sign-in"] = ["Auth", "Safety.AccessScope"],
        ["Voice"] = ["Voice"],
        ["Watchers"] = ["Watchers"],
    };

    public static string GetHeading(Type type)
    {
        var name = type.FullName!.Replace("Jarvis.Server.", "Jarvis.", StringComparison.Ordinal);
        var headings =
            from feature in Prefixes
            from prefix in feature.Value
            where name.StartsWith($"Jarvis.{prefix}", StringComparison.Ordinal)
            orderby prefix.Length descending
            select feature.Key;
        return headings.FirstOrDefault() ?? throw new InvalidOperationException($"Add {type} to {nameof(Features)}.");
    }
}
