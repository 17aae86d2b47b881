using System.Globalization;

namespace Jarvis.Integrations.Clusters;

/// <summary>A Proxmox role for an optional feature.</summary>
/// <param name="Name">The role's name.</param>
/// <param name="Title">What it enables.</param>
/// <param name="Privileges">What it grants.</param>
/// <param name="Risk">What else these privileges allow.</param>
internal sealed record OptionalRole(string Name, string Title, IReadOnlyList<string> Privileges, string Risk)
{
    public IReadOnlyList<string> GetCommands(string tokenId) => PveumCommands.GrantNewRole(Name, Privileges, tokenId);

    public IReadOnlyList<string> GetRepairCommands(string tokenId) =>
        PveumCommands.RepairRole(Name, Privileges, tokenId);
}

/// <summary>
/// The Proxmox roles and privileges that Jarvis uses. The wizard, <c>doctor</c> and error messages read them from here, and a
/// test keeps docs/guide/privileges.md equal to them.
/// </summary>
internal static class PrivilegeCatalog
{
    public const string TokenId = "jarvis@pve!jarvis";
    public const string Monitor = "monitor";
    public const string Manage = "manage";
    private const string ManageRole = "JarvisManage";
    private const int OldestVersion = 7;
    private const int NewestVersion = 9;
    private const string SysModifyRisk =
        "Sys.Modify also allows changing the nodes' network, DNS, services and datacenter options, "
        + "and deleting backup jobs. "
        + "On Proxmox VE 9 it opens the QEMU monitor: the token can stop any VM, type into it, read its "
        + "memory and write to its disks, even without VM.PowerMgmt.";

    public static readonly OptionalRole Backups = new(
        "JarvisBackups",
        "List backups and alert on old ones",
        ["Datastore.AllocateSpace", "VM.Backup"],
        "Datastore.AllocateSpace and VM.Backup also allow creating and deleting backups, and "
            + "restoring one over a guest."
    );

    private static readonly OptionalRole LegacyAgent = new(
        "JarvisAgent",
        "Read VM file systems and addresses through the guest agent",
        ["VM.Monitor"],
        "VM.Monitor also allows running commands as root in every VM that has a guest agent."
    );

    private static readonly OptionalRole Updates = new(
        "JarvisUpdates",
        "List the nodes' package updates",
        ["Sys.Modify"],
        SysModifyRisk
    );

    private static readonly OptionalRole OrphanedDisks = new(
        "JarvisDisks",
        "Find orphaned disks",
        ["VM.Config.Disk"],
        "VM.Config.Disk also allows detaching guest disks and, with Datastore.AllocateSpace, deleting them."
    );

    private static readonly OptionalRole GuestCommands = new(
        "JarvisGuestCommands",
        "Run commands in VMs through the guest agent",
        ["VM.GuestAgent.Unrestricted"],
        "VM.GuestAgent.Unrestricted gives root access to every VM that has a guest agent."
    );

    private static readonly OptionalRole Consoles = new(
        "JarvisConsoles",
        "Open guest consoles",
        ["VM.Console"],
        "VM.Console gives access to any session that was left signed in on a console."
    );

    private static readonly OptionalRole InstallMedia = new(
        "JarvisInstallMedia",
        "Edit backup jobs, and delete ISO images and container templates",
        ["Datastore.Allocate"],
        "Datastore.Allocate also allows deleting any volume, and changing or removing storages."
    );

    private static readonly OptionalRole Downloads = new(
        "JarvisDownloads",
        "Download container templates, ISO images and cloud images",
        ["Datastore.AllocateTemplate"],
        "Datastore.AllocateTemplate also allows uploading files to storages and, with Sys.Modify, "
            + "making a node request any URL."
    );

    private static readonly OptionalRole HighAvailability = new(
        "JarvisHa",
        "Add guests to HA and remove them",
        ["Sys.Console"],
        "Sys.Console also allows opening a login prompt on every node, and starting, stopping and migrating any guest "
            + "through HA."
    );

    private static readonly OptionalRole CloudInit = new(
        "JarvisCloudInit",
        "Change cloud-init settings",
        ["VM.Config.Cloudinit"],
        "VM.Config.Cloudinit also allows setting the password and SSH keys of every VM that uses cloud-init."
    );

    private static readonly OptionalRole Pools = new(
        "JarvisPools",
        "Change pools",
        ["Pool.Allocate"],
        "Pool.Allocate also allows changing which users have access to a pool's guests."
    );

    private static readonly OptionalRole Mappings = new(
        "JarvisMappings",
        "Change resource mappings",
        ["Mapping.Modify"],
        "Mapping.Modify, with Mapping.Use, allows passing any device or folder of a node to a VM, "
            + "which amounts to root access to the node."
    );

    /// <summary>
    /// What Proxmox checks for each family of settings. A guest joins a pool with VM.Allocate in place of
    /// Permissions.Modify, which would let the token grant itself anything.
    /// </summary>
    private static readonly (SettingFamily Family, string Path, string Privilege, int Since)[] FamilyPrivileges =
    [
        (SettingFamily.GuestOptions, "/vms", "VM.Config.CDROM", 7),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.CPU", 7),
        // Earlier versions accept VM.Config.Network for all cloud-init settings.
        (SettingFamily.GuestOptions, "/vms", "VM.Config.Cloudinit", 9),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.Disk", 7),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.HWType", 7),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.Memory", 7),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.Network", 7),
        (SettingFamily.GuestOptions, "/vms", "VM.Config.Options", 7),
        (SettingFamily.Pools, "/pool", "Pool.Allocate", 7),
        (SettingFamily.Pools, "/vms", "VM.Allocate", 7),
        (SettingFamily.Mappings, "/mapping", "Mapping.Modify", 8),
        (SettingFamily.Mappings, "/mapping", "Mapping.Use", 8),
        (SettingFamily.Storages, "/storage", "Datastore.Allocate", 7),
        (SettingFamily.Firewalls, "/", "Sys.Modify", 7),
        (SettingFamily.Firewalls, "/vms", "VM.Config.Network", 7),
        (SettingFamily.Jobs, "/", "Sys.Modify", 7),
        (SettingFamily.Jobs, "/storage", "Datastore.Allocate", 7),
        (SettingFamily.Jobs, "/vms", "VM.Replicate", 9),
    ];

    /// <summary>
    /// What "Monitor only" adds to PVEAuditor. The journal is needed to distinguish a guest's own shutdown from a
    /// crash.
    /// </summary>
    private static readonly string[] MonitorPrivileges = ["Sys.Syslog"];

    private static readonly (string Name, int Since)[] ManagePrivileges =
    [
        ("Datastore.AllocateSpace", 7),
        ("Mapping.Use", 8),
        ("SDN.Use", 8),
        ("Sys.Modify", 7),
        ("Sys.PowerMgmt", 7),
        ("Sys.Syslog", 7),
        ("VM.Allocate", 7),
        ("VM.Backup", 7),
        ("VM.Clone", 7),
        ("VM.Config.CDROM", 7),
        ("VM.Config.CPU", 7),
        ("VM.Config.Disk", 7),
        ("VM.Config.HWType", 7),
        ("VM.Config.Memory", 7),
        ("VM.Config.Network", 7),
        ("VM.Config.Options", 7),
        ("VM.Migrate", 7),
        ("VM.PowerMgmt", 7),
        ("VM.Replicate", 9),
        ("VM.Snapshot", 7),
        ("VM.Snapshot.Rollback", 7),
    ];

    /// <param name="version">The detected Proxmox VE version, or null.</param>
    public static TokenSetup CreateSetup(string? version) =>
        new(
            TokenId,
            ParseMajorVersion(version),
            [
                .. Enumerable
                    .Range(OldestVersion, NewestVersion - OldestVersion + 1)
                    .SelectMany(major => new[] { CreateMonitorProfile(major), CreateManageProfile(major) }),
            ]
        );

    /// <summary>Returns the supported major version that is closest to a version such as 8.4.1, or null if it is not one.</summary>
    public static int? ParseMajorVersion(string? version) =>
        int.TryParse(version?.Split('.')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var major)
            ? Math.Clamp(major, OldestVersion, NewestVersion)
            : null;

    public static IReadOnlyList<string> GetManagePrivileges(int majorVersion = NewestVersion) =>
        [.. ManagePrivileges.Where(p => p.Since <= majorVersion).Select(p => p.Name)];

    /// <summary>
    /// Whether a privilege joined "Monitor and manage" after tokens were created with it. Only the actions that need such a
    /// privilege report it, so that an upgrade raises no warning.
    /// </summary>
    public static bool WasAddedLater(string privilege) => privilege is "VM.Replicate";

    /// <summary>Returns the optional role that grants a privilege, or null.</summary>
    public static OptionalRole? FindOptionalRole(string privilege) =>
        new[]
        {
            Backups,
            LegacyAgent,
            Updates,
            OrphanedDisks,
            GuestCommands,
            Consoles,
            InstallMedia,
            Downloads,
            HighAvailability,
            CloudInit,
            Pools,
            Mappings,
        }.FirstOrDefault(role => role.Privileges.Contains(privilege, StringComparer.Ordinal));

    /// <summary>Returns what else the privileges of optional roles among these allow.</summary>
    public static IEnumerable<string> ListRisks(IEnumerable<string> privileges) =>
        privileges.Select(FindOptionalRole).OfType<OptionalRole>().Select(role => role.Risk).Distinct();

    /// <summary>Returns nothing if the version has no such settings. An unknown version counts as the newest.</summary>
    public static IReadOnlyList<(string Path, string Privilege)> GetFamilyPrivileges(
        SettingFamily family,
        int? majorVersion
    ) =>
        [
            .. FamilyPrivileges
                .Where(row => row.Family == family && row.Since <= (majorVersion ?? NewestVersion))
                .Select(row => (row.Path, row.Privilege)),
        ];

    /// <summary>Returns the commands that give an existing token the role of "Monitor and manage".</summary>
    public static IReadOnlyList<string> GrantManage(int majorVersion, string tokenId) =>
        PveumCommands.RepairRole(ManageRole, GetManagePrivileges(majorVersion), tokenId);

    /// <summary>Returns the commands that create a watcher's token, which has the privileges of "Monitor only".</summary>
    public static IReadOnlyList<string> CreateWatcherCommands(string tokenId) =>
        [
            .. PveumCommands.CreateToken(tokenId),
            PveumCommands.Grant(PveumCommands.AuditorRole, tokenId),
            .. PveumCommands.GrantNewRole("JarvisWatcher", MonitorPrivileges, tokenId),
        ];

    private static TokenProfile CreateMonitorProfile(int major) =>
        new(
            Monitor,
            major,
            "Monitor only",
            "Dashboards, alerts and logs. The token cannot change anything.",
            CreateCommands(PveumCommands.GrantNewRole("JarvisMonitor", MonitorPrivileges, TokenId)),
            major < 9
                ? CreateExtras(Backups, LegacyAgent, Updates, OrphanedDisks)
                : CreateExtras(Backups, Updates, OrphanedDisks)
        );

    // Proxmox VE 7 does not open consoles for an API token.
    private static TokenProfile CreateManageProfile(int major)
    {
        const string summary =
            "Also start, stop, migrate, back up, restore, create and configure guests, and reboot nodes. "
            + "Disruptive actions need your approval.";
        return new(
            Manage,
            major,
            "Monitor and manage",
            $"{summary} Risk: {SysModifyRisk}",
            CreateCommands(PveumCommands.GrantNewRole(ManageRole, GetManagePrivileges(major), TokenId)),
            major switch
            {
                7 => CreateExtras(LegacyAgent, InstallMedia, Downloads, HighAvailability),
                8 => CreateExtras(LegacyAgent, Consoles, InstallMedia, Downloads, HighAvailability),
                _ => CreateExtras(GuestCommands, Consoles, InstallMedia, Downloads, HighAvailability),
            }
        )
        {
            Summary = summary,
            Risk = SysModifyRisk,
        };
    }

    private static List<string> CreateCommands(IReadOnlyList<string> grantRole) =>
        [.. PveumCommands.CreateToken(TokenId), PveumCommands.Grant(PveumCommands.AuditorRole, TokenId), .. grantRole];

    private static List<TokenExtra> CreateExtras(params OptionalRole[] roles) =>
        [.. roles.Select(role => new TokenExtra(role.Name, role.Title, role.Risk, role.GetCommands(TokenId)))];
}
