namespace Jarvis.Architecture;

/// <summary>The tables that <see cref="DependencyTests"/> enforces. Names are relative to <c>Jarvis.Server</c>.</summary>
internal static class DependencyRules
{
    /// <summary>
    /// Module => the modules that it may use. A type belongs to the module with the longest matching namespace.
    /// <c>Tools</c> is every feature's Tools folder plus Operations, and <c>Hubs</c> is every feature's Hubs folder.
    /// </summary>
    public static readonly Dictionary<string, string[]> AllowedDependencies = new()
    {
        // The upper layer.
        ["Hubs"] = ["Assistant", "Auth", "Clusters", "Events", "Hosts.Terminals", "Platform.Realtime", "Voice"],
        ["Tools"] =
        [
            "Assistant",
            "Assistant.Memory",
            "Backups",
            "Automation.GuestUpdates",
            "Automation.RollingUpdates",
            "Automation.Schedules",
            "Cameras",
            "Clusters",
            "Events",
            "Home",
            "Hosts",
            "Investigation.Changes",
            "Investigation.Agent",
            "Investigation.Diagnosis",
            "Monitoring",
            "Notifications",
        ],
        ["Composition"] =
        [
            "Assistant",
            "Auth",
            "Backups",
            "Cameras",
            "Clusters",
            "Demo",
            "Events",
            "Gate",
            "Home",
            "Hosts",
            "Mcp",
            "Monitoring",
            "Notifications",
        ],
        ["Cli"] =
        [
            "Assistant",
            "Assistant.Evaluation",
            "Assistant.Memory",
            "Auth",
            "Clusters",
            "Demo",
            "Events",
            "Gate",
            "Hosts",
            "Investigation.Diagnosis",
            "Monitoring",
            "Platform.Persistence",
            "Voice",
        ],
        // Features.
        ["Assistant"] = ["Assistant.Memory", "Clusters", "Events", "Platform.Persistence", "Platform.ToolSchemas"],
        ["Assistant.Evaluation"] = ["Assistant", "Auth", "Clusters", "Demo", "Platform.Persistence"],
        ["Assistant.Memory"] = ["Platform.Persistence"],
        ["Auth"] = ["Events", "Platform.Persistence"],
        ["Backups"] = ["Clusters", "Demo", "Events", "Monitoring", "Platform.Persistence"],
        ["Automation.GuestUpdates"] =
        [
            "Automation.RollingUpdates",
            "Clusters",
            "Events",
            "Gate",
            "Monitoring",
            "Platform.Persistence",
        ],
        ["Automation.RollingUpdates"] = ["Clusters", "Events", "Gate", "Platform.Persistence"],
        ["Automation.Schedules"] = ["Auth", "Clusters", "Events", "Gate", "Platform.Persistence"],
        ["Cameras"] = ["Events", "Platform.Persistence"],
        ["Clusters"] = ["Demo", "Events", "Hosts", "Platform.Persistence", "Platform.Realtime"],
        ["Demo"] = [],
        ["Events"] = ["Platform.Persistence"],
        ["Gate"] = ["Auth", "Clusters", "Events", "Home", "Platform.Persistence", "Platform.ToolSchemas"],
        ["Home"] = ["Cameras", "Clusters", "Demo", "Events", "Hosts", "Platform.Persistence"],
        ["Hosts"] = ["Events", "Platform.Persistence"],
        ["Hosts.Terminals"] = ["Auth", "Clusters", "Events", "Hosts", "Platform.Persistence"],
        ["Investigation.Changes"] = ["Clusters", "Events", "Platform.Persistence"],
        ["Investigation.Agent"] =
        [
            "Assistant",
            "Clusters",
            "Events",
            "Investigation.Diagnosis",
            "Monitoring",
            "Platform.Persistence",
        ],
        ["Investigation.Diagnosis"] = ["Clusters", "Events", "Investigation.Changes", "Monitoring"],
        ["Mcp"] = ["Clusters", "Events", "Platform.ToolSchemas"],
        ["Monitoring"] = ["Assistant", "Clusters", "Events", "Platform.Persistence"],
        ["Monitoring.HealthChecks.Reports"] = ["Clusters", "Events", "Monitoring", "Notifications"],
        ["Notifications"] = ["Clusters", "Events", "Platform.Persistence"],
        ["Setup"] = ["Assistant", "Auth", "Clusters", "Events", "Gate", "Hosts", "Monitoring", "Platform.Persistence"],
        ["Voice"] = ["Assistant", "Clusters", "Events", "Notifications", "Platform.Persistence"],
        // No module may use these two, which keeps them out of reach of tools and models.
        ["Backups.FileRestore"] = ["Auth", "Clusters", "Events"],
        ["Backups.HostConfig"] = ["Auth", "Clusters", "Events", "Hosts", "Platform.Persistence"],
        // The platform, which uses no feature.
        ["Migrations"] = ["Platform.Persistence"],
        ["Platform"] = [],
        ["Platform.Callers"] = [],
        ["Platform.Persistence"] = [],
        ["Platform.Realtime"] = [],
        ["Platform.ToolSchemas"] = [],
    };

    /// <summary>Module => single types that it may use from modules that are otherwise closed to it.</summary>
    public static readonly Dictionary<string, string[]> AllowedTypes = new()
    {
        // An embedding server is reached like a model provider.
        ["Assistant.Memory"] =
        [
            "Assistant.Models.ModelListing",
            "Assistant.Providers.ApiKeySource",
            "Assistant.Providers.JsonFields",
            "Assistant.Providers.OpenAiCompatibleOptions",
            "Assistant.Providers.ProviderErrorKind",
            "Assistant.Providers.ProviderException",
            "Assistant.Providers.ProviderHeaders",
            "Assistant.Providers.ProviderHttpHandler",
        ],
        // Setting up SSH needs a recent sign-in.
        ["Hosts"] = ["Auth.Accounts.RecentAuthenticationFilter"],
    };

    /// <summary>The modules that every module may use.</summary>
    public static readonly string[] SharedModules = ["Platform", "Platform.Callers"];

    /// <summary>The modules that only the composition root in <c>Product</c> may use.</summary>
    public static readonly string[] UpperLayer = ["Composition", "Hubs", "Tools"];

    /// <summary>Type => its module, for the types that follow other rules than their folder.</summary>
    public static readonly Dictionary<string, string> ModuleOverrides = new()
    {
        // These write the assistant's conversations and actions to memory. The memory store itself knows neither.
        ["Assistant.Memory.ActionHistoryRecorder"] = "Assistant",
        ["Assistant.Memory.IncidentMemoryWorker"] = "Assistant",
        ["Assistant.Memory.MemoryExtractionWorker"] = "Assistant",
        // Lists the messages of all hubs.
        ["Composition.HubJson"] = "Hubs",
        // The SSH side of a terminal, which uses the SSH library and knows nothing about terminal sessions.
        ["Hosts.Terminals.RemoteShell"] = "Hosts",
        ["Hosts.Terminals.ShellExitStatus"] = "Hosts",
        ["Hosts.Terminals.WindowLimitedShellStream"] = "Hosts",
        // Registration of the terminals.
        ["Hosts.TerminalOptions"] = "Hosts.Terminals",
        ["Hosts.TerminalSetup"] = "Hosts.Terminals",
    };

    /// <summary>External namespace => the modules that may use it.</summary>
    public static readonly Dictionary<string, string[]> LibraryUsers = new()
    {
        ["Jarvis.Proxmox"] =
        [
            "Backups",
            "Backups.FileRestore",
            "Clusters",
            "Hosts.Terminals",
            "Investigation.Changes",
            "Tools",
        ],
        ["Jarvis.Safety"] =
        [
            "Assistant",
            "Assistant.Evaluation",
            "Assistant.Memory",
            "Automation.GuestUpdates",
            "Automation.RollingUpdates",
            "Automation.Schedules",
            "Cameras",
            "Cli",
            "Composition",
            "Gate",
            "Home",
            "Hosts",
            "Investigation.Changes",
            "Investigation.Agent",
            "Investigation.Diagnosis",
            "Mcp",
            "Monitoring",
            "Notifications",
            "Platform.Callers",
            "Tools",
            "Voice",
        ],
        ["Jarvis.Simulator"] = ["Demo"],
        ["Microsoft.AspNetCore.SignalR"] = ["Hubs", "Platform.Realtime"],
        ["MessagePack"] = ["Platform.Realtime"],
        ["ModelContextProtocol"] = ["Mcp"],
        ["Microsoft.Extensions.AI"] = ["Assistant", "Assistant.Memory", "Investigation.Agent", "Mcp"],
        ["Microsoft.ML.OnnxRuntime"] = ["Voice"],
        ["Renci.SshNet"] = ["Hosts"],
    };

    /// <summary>The library types that every module may use.</summary>
    public static readonly string[] SharedLibraryTypes = ["Jarvis.Safety.AccessScope", "Jarvis.Safety.AmbientScope"];

    /// <summary>The name endings of the stores and their table mappings, which may use EF Core.</summary>
    public static readonly string[] StoreSuffixes = ["Store", "Entity", "EntityConfiguration"];

    /// <summary>The other namespaces and types that may use EF Core.</summary>
    public static readonly string[] EntityFrameworkUsers =
    [
        "Migrations",
        "Platform.Persistence",
        "Assistant.Spending.SpendLedger",
        "Auth.Accounts.PasswordReset",
        "Clusters.History.ClusterStateHistory",
        "Monitoring.Storage",
        "Notifications.Outbox.NotificationAggregator",
        "Notifications.Outbox.NotificationOutbox",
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
        ["src/Safety"] = "Jarvis.Safety",
        ["src/Safety/Authorization/KillState.cs"] = "Jarvis.Safety.Ledger",
    };

    /// <summary>Vendor library => the only type that may use it. MQTT has one publisher and one subscriber.</summary>
    public static readonly Dictionary<string, string[]> VendorClientUsers = new()
    {
        ["Anthropic"] = ["Assistant.Providers.ClaudeMessagesClient"],
        ["OpenAI"] = ["Assistant.Providers.ChatCompletionsClient"],
        ["DnsClient"] = ["Monitoring.ServiceChecks.Probes.DnsProbe"],
        ["MailKit"] = ["Notifications.Channels.EmailChannel"],
        ["MimeKit"] = ["Notifications.Channels.EmailChannel"],
        ["MQTTnet"] = ["Cameras.Frigate.FrigateMqttSubscriber", "Notifications.Channels.MqttChannel"],
        ["Lib.Net.Http.WebPush"] = ["Notifications.Channels.BrowserPushChannel"],
    };
}
