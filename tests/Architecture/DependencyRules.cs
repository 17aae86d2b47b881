namespace Jarvis.Architecture;

/// <summary>The tables that <see cref="DependencyTests"/> enforces. Names are relative to <c>Jarvis.Server</c>.</summary>
internal static class DependencyRules
{
    /// <summary>The folders of <c>src/Server</c>, lowest layer first. A folder may use only those of lower layers.</summary>
    public static readonly string[][] Layers =
    [
        ["Platform"],
        ["Demo", "Events", "Search"],
        ["Auth", "WebAccess"],
        ["Clusters"],
        ["Notifications"],
        ["Cameras", "Hosts"],
        ["Home"],
        ["LanguageModels", "Operations"],
        ["Monitoring"],
        ["Apps", "Ups", "Watchers"],
        ["Backups", "Capacity"],
        ["Gate"],
        ["Automation", "Setup", "StartPages"],
        ["Investigation"],
        ["Assistant"],
        ["Evaluation", "Mcp", "Messaging", "Showcase", "Voice"],
        ["Cli"],
    ];

    /// <summary>File => the tools of higher layers that it may name.</summary>
    public static readonly Dictionary<string, string[]> UpwardToolNames = new()
    {
        // A hint for models in a description. No code depends on it.
        ["src/Integrations/Cameras/CameraTools.cs"] = ["analyze_camera_snapshot"],
        // The tables of that tool are here, because Activity and the search of the schema read them.
        ["src/Integrations/Clusters/Settings/SettingCall.cs"] = ["proxmox_change"],
        ["src/Integrations/Clusters/ProxmoxApi/ApiSearch.cs"] = ["proxmox_change"],
        ["src/Integrations/Clusters/ProxmoxApi/ProxmoxReadTools.cs"] = ["proxmox_change"],
        // The fix of a recommendation about an excluded disk. The tool refreshes the backup coverage.
        ["src/Monitoring/Problems/Checks/Audit/HardwareFixes.cs"] = ["include_disk_in_backup"],
        // The button of a mass crash. The gate plans the call like any other.
        ["src/Monitoring/Problems/MassCrashOffer.cs"] = ["bulk_guests", "run_job"],
        // The undo of a new guest. The deletion is above the provisioning because it takes a final backup.
        ["src/Operations/Planning/UndoCall.cs"] = ["delete_guest"],
    };

    /// <summary>
    /// Namespace => the other namespaces and types that may use it. No tool and no model may reach these features.
    /// </summary>
    public static readonly Dictionary<string, string[]> ClosedNamespaces = new()
    {
        ["Backups.FileRestore"] = [],
        ["Backups.HostConfig"] = [],
        ["Hosts.Terminals"] = ["Hosts.Hubs", "Hosts.TerminalSetup"],
    };

    /// <summary>The parts of the terminals that only speak SSH, and know nothing about terminal sessions.</summary>
    public static readonly string[] OpenTypes =
    [
        "Hosts.Terminals.RemoteShell",
        "Hosts.Terminals.ShellExitStatus",
        "Hosts.Terminals.WindowLimitedShellStream",
    ];

    /// <summary>The namespaces that manage accounts and decide on approvals. No tool class may use them.</summary>
    public static readonly string[] ClosedToTools = ["Auth", "Gate.Endpoints", "Gate.OAuth", "Messaging"];

    /// <summary>
    /// The methods and types that write or run commands without being called by a tool, each with the reason why that is safe.
    /// Anything may call them, so list the code that decides on the command, not the code that runs any command.
    /// </summary>
    public static readonly Dictionary<string, string> WritesOutsideTools = new()
    {
        ["Apps.Commands.AppLogReader"] = "Runs one fixed, read-only command that prints the log of a discovered app.",
        ["Apps.Discovery.GuestInspector"] = "Runs one fixed, read-only script that lists a guest's apps.",
        ["Automation.GuestChanges.Running.GuestChangeReconciler"] =
            "Only reads the result of an approved change, and removes its temporary files.",
        ["Backups.Drills.DrillCleanupWorker"] = "Only removes the temporary guest of a drill that was approved.",
        ["Backups.HostConfig.HostConfigService"] = "Runs one fixed command that reads a node's configuration files.",
        ["Home.Presence.PhoneScanner"] = "Runs one fixed command that looks for phones on the network.",
        ["Hosts.Journal.JournalReader"] = "Runs one fixed command that reads the journal.",
        ["Hosts.Ssh.SshHostService"] = "Runs one fixed command that tests the connection.",
        ["Hosts.Temperatures.TemperaturePoller"] = "Runs one fixed command that reads sensors.",
        ["Hosts.Tools.ContainerMountReader"] = "Runs one fixed, read-only script that measures a container's mounts.",
        ["Hosts.Tools.NodeStorageProbe"] =
            "Runs fixed commands without privileges that list devices, paths and datasets.",
        ["Hosts.Terminals.GuestConsoleConnector"] = "Requests console tickets. Terminals bypass the gate by design.",
        ["Monitoring.ServiceChecks.Probes.ServiceProber"] = "Runs the fixed, read-only commands of service checks.",
        ["Operations.NodeNetworks.NetworkChangeReconciler"] = "Only reads the result of an approved network change.",
        ["Operations.Nodes.HaMaintenanceCleanupWorker"] =
            "Only ends an HA maintenance mode that an approved run started.",
        ["Operations.Provisioning.InterruptedCopyFinisher"] =
            "Only disconnects the copy that an approved run created, and removes its tags and Start at boot, as planned.",
        ["Showcase.DemoUpdateChecker"] = "Lists the pending packages of guests in the embedded simulator only.",
        ["Gate.Targets.TargetStateProvider.SnapshotAsync"] = "The gate itself calls it before an approved change.",
    };

    /// <summary>The only types that raise and clear alerts. A feature implements <c>IAlertCheck</c> or <c>AlertWorker</c>.</summary>
    public static readonly string[] AlertReconcilerUsers =
    [
        "Monitoring.Detection.AlertWorker",
        "Monitoring.Detection.AlertWorkerServices",
        "Monitoring.Detection.CheckRunner",
        "Monitoring.Detection.StatusEvaluator",
        "Monitoring.GuestMonitoringCleanup",
        "Monitoring.MonitoringSetup",
    ];

    /// <summary>External namespace => the namespaces and types that may use it.</summary>
    public static readonly Dictionary<string, string[]> LibraryUsers = new()
    {
        ["Jarvis.Proxmox"] =
        [
            "Apps",
            "Automation",
            "Backups",
            "Capacity",
            "Cli.Reports",
            "Clusters",
            "Hosts",
            "Investigation.Changes",
            "Investigation.Diagnosis",
            "Monitoring",
            "Operations",
            "Watchers.WatcherSettingsReader",
            "Watchers.WatcherTokenVerifier",
        ],
        ["Jarvis.Simulator"] = ["Demo"],
        ["Microsoft.AspNetCore.SignalR"] =
        [
            "Assistant.Hubs",
            "Auth.Hubs",
            "Clusters.Hubs",
            "Events.Hubs",
            "Hosts.Hubs",
            "Platform.Realtime",
            "Voice.Hubs",
        ],
        ["MessagePack"] = ["Platform.Realtime"],
        ["ModelContextProtocol"] = ["Mcp"],
        ["Microsoft.Extensions.AI"] = ["Assistant", "Investigation.Agent", "LanguageModels", "Mcp"],
        ["Microsoft.ML.OnnxRuntime"] = ["Platform.Onnx", "Search.Embeddings", "Voice"],
        ["Renci.SshNet"] = ["Hosts"],
        // Timers of their own would have no error policy. A cluster's poller has its own supervisor.
        ["System.Threading.PeriodicTimer"] = ["Platform.Workers", "Clusters.Polling.ClusterPoller"],
    };

    /// <summary>The name endings of the stores and their table mappings, which may use EF Core.</summary>
    public static readonly string[] StoreSuffixes = ["Store", "Entity", "EntityConfiguration"];

    /// <summary>The other namespaces and types that may use EF Core.</summary>
    public static readonly string[] EntityFrameworkUsers =
    [
        "Platform.Persistence",
        "LanguageModels.Spending.SpendLedger",
        "Auth.Accounts.PasswordReset",
        "Automation.Schedules.ScheduleRestriction",
        "Clusters.History.ClusterStateHistory",
        "Clusters.ProxmoxApi.SettingFamilies",
        "Gate.KeyRestriction",
        "Monitoring.Storage",
        "Notifications.Outbox.NotificationAggregator",
        "Notifications.Outbox.NotificationOutbox",
        "Setup.AccessUpgrade",
    ];

    /// <summary>
    /// The namespaces and types that may use SQLite directly: the storage classes of <c>events.db</c>,
    /// <c>history.db</c>, backup and <c>doctor</c>.
    /// </summary>
    public static readonly string[] SqliteUsers =
    [
        "Platform.Persistence",
        "Clusters.History.HistoryReader",
        "Clusters.History.HistoryStore",
        "Events.EventReader",
        "Events.EventStore",
        "Events.EventVerifier",
        "Events.OfflineEventVerifier",
    ];

    /// <summary>Folder or file => its namespace. The libraries keep their public namespaces in sub-folders.</summary>
    public static readonly Dictionary<string, string> FixedNamespaces = new()
    {
        ["src/Proxmox"] = "Jarvis.Proxmox",
        ["src/Proxmox/Wire"] = "Jarvis.Proxmox.Wire",
        ["src/Gate/Safety"] = "Jarvis.Safety",
    };

    /// <summary>Vendor library => the only type that may use it. MQTT has one publisher and one subscriber.</summary>
    public static readonly Dictionary<string, string[]> VendorClientUsers = new()
    {
        ["Anthropic"] = ["LanguageModels.Providers.Protocols.ClaudeMessagesClient"],
        ["Google.GenAI"] = ["LanguageModels.Providers.Protocols.GeminiClient"],
        ["OpenAI"] =
        [
            "LanguageModels.Providers.Protocols.ChatCompletionsClient",
            "LanguageModels.Providers.Protocols.ResponsesApiClient",
        ],
        ["Telegram.Bot"] = ["Messaging.TelegramMessenger"],
        ["DnsClient"] = ["Monitoring.ServiceChecks.Probes.DnsProbe"],
        ["MailKit"] = ["Notifications.Channels.EmailChannel"],
        ["MimeKit"] = ["Notifications.Channels.EmailChannel"],
        ["MQTTnet"] = ["Cameras.Frigate.FrigateMqttSubscriber", "Notifications.Channels.MqttChannel"],
        ["Lib.Net.Http.WebPush"] = ["Notifications.Channels.BrowserPushChannel"],
    };
}
