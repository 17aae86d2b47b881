namespace Jarvis.Architecture;

/// <summary>
/// The tables that the architecture tests enforce. An entry is the name of a type, or a folder below <c>src</c> that ends with a slash.
/// </summary>
internal static class DependencyRules
{
    /// <summary>File => the tools that it may name, although their feature depends on it or is in a higher project.</summary>
    public static readonly Dictionary<string, string[]> UpwardToolNames = new()
    {
        // Hints for models in descriptions. No code depends on them.
        ["src/Automation/Jobs/JobTools.cs"] = ["create_schedule"],
        ["src/Integrations/Cameras/CameraTools.cs"] = ["analyze_camera_snapshot"],
        // The tables of that tool are here, because Activity and the search of the schema read them.
        ["src/Integrations/Clusters/Settings/SettingCall.cs"] = ["proxmox_change"],
        // The fix of a recommendation about an excluded disk. The tool refreshes the backup coverage.
        ["src/Monitoring/Problems/Checks/Audit/HardwareFixes.cs"] = ["include_disk_in_backup"],
        // The button of a mass crash. The gate plans the call like any other.
        ["src/Monitoring/Problems/MassCrashOffer.cs"] = ["bulk_guests", "run_job"],
        // The undo of a new guest. The deletion is above the provisioning because it takes a final backup.
        ["src/Operations/Planning/UndoCall.cs"] = ["delete_guest"],
    };

    /// <summary>
    /// Folder => the other folders and types that may use it. No tool and no model may reach these features.
    /// </summary>
    public static readonly Dictionary<string, string[]> ClosedFolders = new()
    {
        ["Maintenance/Backups/FileRestore/"] = [],
        ["Maintenance/Backups/HostConfig/"] = [],
        ["Integrations/Hosts/Terminals/"] = ["Integrations/Hosts/Hubs/", "TerminalSetup"],
    };

    /// <summary>The parts of the terminals that only speak SSH, and know nothing about terminal sessions.</summary>
    public static readonly string[] OpenTypes = ["RemoteShell", "ShellExitStatus", "WindowLimitedShellStream"];

    /// <summary>The folders that manage accounts and decide on approvals. No tool class may use them.</summary>
    public static readonly string[] ClosedToTools =
    [
        "Platform/Auth/",
        "Gate/Hosting/Endpoints/",
        "Gate/Hosting/OAuth/",
        "Server/Messaging/",
    ];

    /// <summary>
    /// The methods and types that write or run commands without being called by a tool, each with the reason why that is safe.
    /// Anything may call them, so list the code that decides on the command, not the code that runs any command.
    /// </summary>
    public static readonly Dictionary<string, string> WritesOutsideTools = new()
    {
        ["AppLogReader"] = "Runs one fixed, read-only command that prints the log of a discovered app.",
        ["GuestInspector"] = "Runs one fixed, read-only script that lists a guest's apps.",
        ["GuestChangeReconciler"] = "Only reads the result of an approved change, and removes its temporary files.",
        ["DrillCleanupWorker"] = "Only removes the temporary guest of a drill that was approved.",
        ["HostConfigService"] = "Runs one fixed command that reads a node's configuration files.",
        ["PhoneScanner"] = "Runs one fixed command that looks for phones on the network.",
        ["JournalReader"] = "Runs one fixed command that reads the journal.",
        ["SshHostService"] = "Runs one fixed command that tests the connection.",
        ["TemperaturePoller"] = "Runs one fixed command that reads sensors.",
        ["ContainerMountReader"] = "Runs one fixed, read-only script that measures a container's mounts.",
        ["NodeStorageProbe"] = "Runs fixed commands without privileges that list devices, paths and datasets.",
        ["GuestConsoleConnector"] = "Requests console tickets. Terminals bypass the gate by design.",
        ["ServiceProber"] = "Runs the fixed, read-only commands of service checks.",
        ["NetworkChangeReconciler"] = "Only reads the result of an approved network change.",
        ["HaMaintenanceCleanupWorker"] = "Only ends an HA maintenance mode that an approved run started.",
        ["InterruptedCopyFinisher"] =
            "Only disconnects the copy that an approved run created, and removes its tags and Start at boot, as planned.",
        ["DemoUpdateChecker"] = "Lists the pending packages of guests in the embedded simulator only.",
        ["TargetStateProvider.SnapshotAsync"] = "The gate itself calls it before an approved change.",
    };

    /// <summary>The only types that raise and clear alerts. A feature implements <c>IAlertCheck</c> or <c>AlertWorker</c>.</summary>
    public static readonly string[] AlertReconcilerUsers =
    [
        "AlertWorker",
        "AlertWorkerServices",
        "CheckRunner",
        "StatusEvaluator",
        "GuestMonitoringCleanup",
        "MonitoringSetup",
    ];

    /// <summary>External namespace => the folders and types that may use it.</summary>
    public static readonly Dictionary<string, string[]> LibraryUsers = new()
    {
        ["Jarvis.Proxmox"] =
        [
            "Assistant/Investigation/Changes/",
            "Assistant/Investigation/Diagnosis/",
            "Automation/",
            "Integrations/Clusters/",
            "Integrations/Hosts/",
            "Maintenance/Apps/",
            "Maintenance/Backups/",
            "Maintenance/Capacity/",
            "Maintenance/GuestChanges/",
            "Maintenance/Power/",
            "Maintenance/Updates/",
            "Monitoring/",
            "Operations/",
            "Server/Cli/Reports/",
            "WatcherSettingsReader",
            "WatcherTokenVerifier",
        ],
        ["Jarvis.Simulator"] = ["Platform/Demo/"],
        ["Microsoft.AspNetCore.SignalR"] =
        [
            "Assistant/Chat/Hubs/",
            "Platform/Auth/Hubs/",
            "Integrations/Clusters/Hubs/",
            "Platform/Events/Hubs/",
            "Integrations/Hosts/Hubs/",
            "Platform/Core/Realtime/",
            "Server/Voice/Hubs/",
        ],
        ["MessagePack"] = ["Platform/Core/Realtime/"],
        ["ModelContextProtocol"] = ["Server/Mcp/"],
        ["Microsoft.Extensions.AI"] =
        [
            "Assistant/Chat/",
            "Assistant/Investigation/Agent/",
            "Integrations/LanguageModels/",
            "Server/Mcp/",
        ],
        ["Microsoft.ML.OnnxRuntime"] = ["Platform/Core/Onnx/", "Platform/Search/Embeddings/", "Server/Voice/"],
        ["Renci.SshNet"] = ["Integrations/Hosts/"],
        // Timers of their own would have no error policy. A cluster's poller has its own supervisor.
        ["System.Threading.PeriodicTimer"] = ["Platform/Core/Workers/", "ClusterPoller"],
    };

    /// <summary>The name endings of the stores, which may use Dapper.</summary>
    public static readonly string[] StoreSuffixes = ["Store", "Table", "Rows"];

    /// <summary>The other folders and types that may use Dapper.</summary>
    public static readonly string[] DapperUsers =
    [
        "Platform/Core/Persistence/",
        "EventReader",
        "EventVerifier",
        "HistoryReader",
    ];

    /// <summary>
    /// The folders and types that may use SQLite's own commands and errors: the storage classes of <c>events.db</c>,
    /// <c>history.db</c>, backup and <c>doctor</c>.
    /// </summary>
    public static readonly string[] SqliteUsers =
    [
        "Platform/Core/Persistence/",
        "HistoryReader",
        "HistoryStore",
        "EventReader",
        "EventStore",
        "EventVerifier",
        "OfflineEventVerifier",
    ];

    /// <summary>Vendor library => the only type that may use it. MQTT has one publisher and one subscriber.</summary>
    public static readonly Dictionary<string, string[]> VendorClientUsers = new()
    {
        ["Anthropic"] = ["ClaudeMessagesClient"],
        ["Google.GenAI"] = ["GeminiClient"],
        ["OpenAI"] = ["ChatCompletionsClient", "ResponsesApiClient"],
        ["Telegram.Bot"] = ["TelegramMessenger"],
        ["DnsClient"] = ["DnsProbe"],
        ["MailKit"] = ["EmailChannel"],
        ["MimeKit"] = ["EmailChannel"],
        ["MQTTnet"] = ["FrigateMqttSubscriber", "MqttChannel"],
        ["Lib.Net.Http.WebPush"] = ["BrowserPushChannel"],
    };
}
