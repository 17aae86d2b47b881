namespace Jarvis.Architecture.Manual;

/// <summary>Assigns the product's types to the headings of the generated pages.</summary>
internal static class Features
{
    /// <summary>Heading => folders below <c>src</c>, and names of types. A type's name wins, and then the deepest folder.</summary>
    private static readonly Dictionary<string, string[]> EntriesByHeading = new()
    {
        ["Apps"] = ["Maintenance/Apps/"],
        ["Assistant"] =
        [
            "Assistant/Chat/",
            "Integrations/LanguageModels/",
            "Platform/Search/",
            "Platform/WebAccess/",
            "EvalArguments",
            "EvalCommand",
        ],
        ["Automatic fixes and runbooks"] =
        [
            "Monitoring/Problems/Fixes/",
            "Monitoring/Problems/Runbooks/",
            "ReclaimStorage",
            "RetryFailedBackup",
            "YamlText",
        ],
        ["Backup servers"] = ["Maintenance/Backups/Pbs/"],
        ["Backups"] = ["Maintenance/Backups/"],
        ["Capacity and storage"] =
        [
            "Integrations/Clusters/Rules/",
            "Maintenance/Capacity/",
            "Operations/Guests/DiskSpace/",
            "Operations/Storages/",
            "Forecast",
            "ThinPoolGuard",
        ],
        ["Change history"] =
        [
            "Assistant/Investigation/Changes/",
            "Integrations/Clusters/Activities/",
            "Integrations/Clusters/History/",
        ],
        ["Clusters and nodes"] =
        [
            "Integrations/Clusters/",
            "Monitoring/Problems/Checks/",
            "Monitoring/Problems/Detection/",
            "Operations/Nodes/",
            "MaintenanceTools",
        ],
        ["Diagnosis and investigations"] = ["Assistant/Investigation/"],
        ["File restore and host configuration"] =
        [
            "Integrations/Hosts/ConfigFiles/",
            "Maintenance/Backups/FileRestore/",
            "Maintenance/Backups/HostConfig/",
            "TextDiff",
        ],
        ["Guests"] =
        [
            "Automation/BulkActions/",
            "Integrations/Clusters/Identity/",
            "Integrations/Clusters/Queries/Guests/",
            "Maintenance/Backups/Deletion/",
            "Operations/",
            "EvacuationLog",
            "EvacuationTools",
        ],
        ["Inside guests"] = ["Maintenance/GuestChanges/"],
        ["Jarvis itself"] = ["Maintenance/Backups/SelfBackups/", "Platform/Core/", "Server/Cli/"],
        ["Jobs"] = ["Automation/Jobs/", "Gate/Safety/Jobs/", "SafetyStore"],
        ["Known errors"] = ["Integrations/Clusters/KnownErrors/", "Monitoring/Problems/Checks/Patrol/"],
        ["MCP and OAuth"] = ["Gate/Hosting/OAuth/", "Server/Mcp/"],
        ["Notifications and Telegram"] = ["Integrations/Notifications/", "Server/Messaging/", "SelfMonitor"],
        ["Power and UPS"] = ["Maintenance/Power/"],
        ["Problems and recommendations"] = ["Maintenance/Updates/OwnVersion/", "Monitoring/", "Remedy"],
        ["Restore tests"] = ["Maintenance/Backups/Drills/"],
        ["Safety and approvals"] = ["Gate/", "Integrations/Clusters/Dependencies/"],
        ["Schedules"] = ["Automation/Schedules/"],
        ["Sensors"] = ["Integrations/Hosts/Temperatures/", "SensorCheck"],
        ["Service checks"] = ["Monitoring/Problems/ServiceChecks/"],
        ["Smart home and cameras"] = ["Integrations/Cameras/", "Integrations/Home/", "SignedUrlService"],
        ["SSH, files and terminals"] = ["Integrations/Hosts/"],
        ["Standing requests"] = ["Assistant/Chat/StandingRequests/", "Platform/Core/Scheduling/"],
        ["Updates"] = ["Maintenance/Updates/", "RestorePointTools"],
        ["Users and sign-in"] = ["Platform/Auth/", "AccessScope"],
        ["Voice"] = ["Server/Voice/"],
        ["Watchers"] = ["Maintenance/Watchers/"],
    };

    public static IEnumerable<string> Entries => EntriesByHeading.Values.SelectMany(entries => entries);

    public static string GetHeading(Type type)
    {
        var source = SourceTypes.Find(type.FullName!);
        var headings =
            from feature in EntriesByHeading
            from entry in feature.Value
            where source is not null && source.Matches(entry)
            orderby entry.EndsWith('/'), entry.Length descending
            select feature.Key;
        return headings.FirstOrDefault() ?? throw new InvalidOperationException($"Add {type} to {nameof(Features)}.");
    }
}
