using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Assistant.Investigation;

/// <summary>
/// Finds a change that led to the fault. Being recent is not enough: the change must affect what failed.
/// </summary>
internal static partial class RecentChangeRule
{
    private static readonly TimeSpan ImmediateEffect = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan DelayedEffect = TimeSpan.FromHours(1);

    /// <summary>The start of a guest setting's key, and parts of the errors that a wrong value produces.</summary>
    private static readonly (string Key, string[] Errors)[] SettingErrors =
    [
        ("cores", ["vcpus"]),
        ("sockets", ["vcpus"]),
        ("cpu", ["doesn't support requested", "CPU model"]),
        ("hostpci", ["PCI", "vfio", "IOMMU"]),
        ("hookscript", ["hookscript"]),
        ("machine", ["machine type", "machine version"]),
        ("kvm", ["KVM virtualisation"]),
        ("args", ["invalid option", "Invalid parameter"]),
    ];

    /// <param name="fault">The fault.</param>
    /// <param name="direct">The direct cause that another rule found, which a change may have triggered.</param>
    public static RuleMatch? Match(FaultCase fault, RuleMatch? direct)
    {
        var change = fault.Changes.FirstOrDefault(candidate =>
            direct?.Cause switch
            {
                null or Causes.KernelCrash or Causes.AbruptEnd => ExplainsSymptom(fault, candidate),
                Causes.BackupError or Causes.StartError => ExplainsTaskError(fault, candidate),
                Causes.OutOfMemory => ExplainsOutOfMemory(fault, candidate, direct),
                Causes.NodeFenced => IsNetworkChange(fault, candidate, direct.Node, ImmediateEffect),
                Causes.ShareLost => IsConnectionChange(candidate, direct.Storage) && IsUntested(fault, candidate)
                    || IsNetworkChange(fault, candidate, fault.Node?.Name, ImmediateEffect),
                Causes.ProcessCrash => IsMigration(fault, candidate),
                _ => false,
            }
        );
        if (change is null)
        {
            return null;
        }

        var settings = DescribeSettings(change);
        var subject = change.Vmid is { } vmid ? fault.DescribeGuest(vmid) : change.Storage ?? change.Node;
        var author = change.User is null ? "" : $" by {change.User}";
        var detail = settings is [var first, ..] ? first : change.Summary;
        var nextStep = change.Kind switch
        {
            ChangeEntryKind.Migration => "Migrate the guest back, and compare the CPUs and networks of both nodes.",
            ChangeEntryKind.PackageUpgrade => "Read the packages' changelogs, and try the previous version or kernel.",
            _ => "Review the change on the Changes tab, and correct or undo it.",
        };
        return new(
            Causes.RecentChange,
            $"The likely cause is an earlier change to {subject}{author} ({detail}). {direct?.Summary}".TrimEnd(),
            $"{nextStep} {direct?.NextStep}".TrimEnd(),
            [
                .. settings
                    .Prepend(change.Summary)
                    .Select(text => new DiagnosisEvidence("change timeline", text, change.At)),
                .. direct?.Evidence ?? [],
            ]
        );
    }

    /// <summary>Returns the first changed settings that can have an effect, with their old and new values.</summary>
    public static List<string> DescribeSettings(ChangeEntry change) =>
        [
            .. change
                .Settings.Where(IsFunctional)
                .Take(3)
                .Select(setting => $"{setting.Key}: {setting.Before ?? "(none)"} → {setting.After ?? "(none)"}"),
        ];

    private static bool ExplainsSymptom(FaultCase fault, ChangeEntry change) =>
        fault.Symptom switch
        {
            Symptom.Unreachable or Symptom.ServiceDown => GetGuestSettings(fault, change, DelayedEffect)
                .Any(s => NetworkKey().IsMatch(s.Key))
                || IsNetworkChange(fault, change, fault.Node?.Name, DelayedEffect)
                || IsMigration(fault, change)
                || IsNewlyBootedKernel(fault, change),
            Symptom.NodeDown => IsNetworkChange(fault, change, fault.Node?.Name, ImmediateEffect)
                || IsNewlyBootedKernel(fault, change),
            Symptom.Slow => GetGuestSettings(fault, change, DelayedEffect)
                .Any(s => IsRestriction(s) && !IsWithinLimit(fault, s)),
            Symptom.Stopped or Symptom.Frozen => IsMigration(fault, change)
                || GetGuestSettings(fault, change, ImmediateEffect).Any(s => HardwareKey().IsMatch(s.Key)),
            Symptom.StorageError => IsConnectionChange(change, fault.StorageName)
                && IsWithin(fault, change, DelayedEffect),
            _ => false,
        };

    private static bool ExplainsTaskError(FaultCase fault, ChangeEntry change)
    {
        if (fault.Failure is not { } failure || !IsUntested(fault, change))
        {
            return false;
        }

        var errors = string.Join('\n', failure.Lines);
        var words = Words(errors);
        var settings = change.Settings.Where(IsFunctional).ToList();
        var isUnexplained = fault.Symptom is Symptom.StartFailed && !failure.Explanation.IsRootCause();
        var isOnNode = change.Node == fault.Node?.Name;
        return change.Kind switch
        {
            ChangeEntryKind.GuestConfig when change.Vmid == fault.Guest?.Vmid => settings.Exists(setting =>
                Words(setting.After).Except(Words(setting.Before)).Any(words.Contains)
                || SettingErrors.Any(entry =>
                    setting.Key.StartsWith(entry.Key, StringComparison.Ordinal)
                    && entry.Errors.Any(error => errors.Contains(error, StringComparison.Ordinal))
                )
                || isUnexplained && ContainerKey().IsMatch(setting.Key) && MountError().IsMatch(errors)
            ),
            ChangeEntryKind.NetworkConfig when isOnNode => settings.Exists(setting =>
                Words($"{setting.Key} {setting.Before}")
                    .Except(setting.After is null ? [] : Words($"{setting.Key} {setting.After}"))
                    .Any(words.Contains)
            ),
            ChangeEntryKind.StorageConfig => fault.RelatedStorages.Any(storage => storage.Name == change.Storage)
                && StorageError().IsMatch(errors)
                && settings.Exists(setting => ConnectionKey().IsMatch(setting.Key) || setting.Key is "content"),
            ChangeEntryKind.PackageUpgrade when isOnNode => isUnexplained
                && !MissingResource().IsMatch(errors)
                && settings.Exists(s =>
                    (fault.Guest?.Type is "ct" ? ContainerPackage() : QemuPackage()).IsMatch(s.Key)
                ),
            ChangeEntryKind.Migration when change.Vmid == fault.Guest?.Vmid => fault.Symptom is Symptom.StartFailed
                && MissingResource().IsMatch(errors),
            _ => false,
        };
    }

    /// <summary>A lower limit explains a kill inside a container, and more memory explains a shortage on the node.</summary>
    private static bool ExplainsOutOfMemory(FaultCase fault, ChangeEntry change, RuleMatch direct)
    {
        var period = fault.Failure is not null && IsUntested(fault, change) ? TimeSpan.MaxValue : DelayedEffect;
        return GetGuestSettings(fault, change, period)
            .Any(setting =>
                setting.Key is "hugepages"
                || setting.Key is "memory" && (direct.IsMemoryLimit ? GetGrowth(setting) < 0 : GetGrowth(setting) > 0)
            );
    }

    /// <summary>Whether no task of the failed kind has succeeded since the change.</summary>
    private static bool IsUntested(FaultCase fault, ChangeEntry change) =>
        fault.Failure is { Task: var failed }
            ? !fault.Facts.Tasks.Any(task =>
                (task.Type, task.Node, task.Vmid) == (failed.Type, failed.Node, failed.Vmid)
                && task is { IsRunning: false, HasFailed: false }
                && task.StartedAt > change.At
                && task.StartedAt < failed.StartedAt
            )
            : IsWithin(fault, change, DelayedEffect);

    private static bool IsWithin(FaultCase fault, ChangeEntry change, TimeSpan period) =>
        fault.At - change.At <= period;

    private static IEnumerable<ChangedSetting> GetGuestSettings(FaultCase fault, ChangeEntry change, TimeSpan period) =>
        change.Kind is ChangeEntryKind.GuestConfig
        && change.Vmid == fault.Guest?.Vmid
        && IsWithin(fault, change, period)
            ? change.Settings
            : [];

    private static bool IsMigration(FaultCase fault, ChangeEntry change) =>
        change is { Kind: ChangeEntryKind.Migration, Error: null }
        && change.Vmid == fault.Guest?.Vmid
        && IsWithin(fault, change, ImmediateEffect);

    private static bool IsNetworkChange(FaultCase fault, ChangeEntry change, string? node, TimeSpan period) =>
        change.Kind is ChangeEntryKind.NetworkConfig
        && change.Node == node
        && IsWithin(fault, change, period)
        && (change.Settings.Count == 0 || change.Settings.Any(IsFunctional));

    private static bool IsConnectionChange(ChangeEntry change, string? storage) =>
        change.Kind is ChangeEntryKind.StorageConfig
        && change.Storage == storage
        && change.Settings.Any(setting => ConnectionKey().IsMatch(setting.Key));

    /// <summary>A new kernel has no effect until the node reboots.</summary>
    private static bool IsNewlyBootedKernel(FaultCase fault, ChangeEntry change) =>
        change.Kind is ChangeEntryKind.PackageUpgrade
        && change.Node == fault.Node?.Name
        && change.Settings.Any(setting => setting.Key.Contains("-kernel-", StringComparison.Ordinal))
        && fault.Changes.LastOrDefault(other =>
            other is { Kind: ChangeEntryKind.Reboot, Vmid: null } && other.Node == change.Node && other.At > change.At
        )
            is { } reboot
        // If an unexpected reboot is the fault itself, the old kernel was running when it happened.
        && (
            fault.Symptom is Symptom.Unreachable or Symptom.ServiceDown
            || reboot.User is not null
            || fault.Node?.Online is false
        )
        && IsWithin(fault, reboot, DelayedEffect);

    private static bool IsRestriction(ChangedSetting setting) =>
        setting.Key switch
        {
            "cores" or "sockets" or "vcpus" or "memory" or "balloon" or "cpuunits" => GetGrowth(setting) < 0,
            "cpulimit" => setting is { Before: null or "0", After: not (null or "0") } || GetGrowth(setting) < 0,
            "kvm" => setting.After is "0",
            _ => RateLimit().Match(setting.After ?? "") is { Success: true } limit
                && setting.Before?.Contains(limit.Value, StringComparison.Ordinal) is not true,
        };

    /// <summary>A lower limit explains nothing if the guest is measured to stay well below it.</summary>
    private static bool IsWithinLimit(FaultCase fault, ChangedSetting setting) =>
        setting.Key switch
        {
            "cores" or "sockets" or "vcpus" => fault.Measurements.FindMatch("guest.cpu:normal"),
            "cpulimit" => fault.Measurements.FindMatch("guest.cpu-limit:normal"),
            "memory" or "balloon" => fault.Measurements.FindMatch("guest.memory:normal/guest.vm-memory:normal"),
            _ => null,
        }
            is not null;

    private static double? GetGrowth(ChangedSetting setting) =>
        ParseNumber(setting.After) - ParseNumber(setting.Before);

    private static double? ParseNumber(string? text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    private static bool IsFunctional(ChangedSetting setting) => !CosmeticKey().IsMatch(setting.Key);

    /// <summary>The words that can identify a resource, such as vmbr1, a PCI address or a file name.</summary>
    private static HashSet<string> Words(string? text) =>
        [.. Word().Matches(text ?? "").Select(match => match.Value).Where(word => Identifier().IsMatch(word))];

    [GeneratedRegex(@"\w(?:[\w.-]|:(?=[0-9a-f]{2}\b))*\w")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(?=.{4})(?:.*[a-z].*\d|.*\w[.:-]\w)")]
    private static partial Regex Identifier();

    [GeneratedRegex(@"^(?:#|(?:description|tags|name|onboot|startup|protection|lock|parent|digest|meta)$)|comments?$")]
    private static partial Regex CosmeticKey();

    [GeneratedRegex(@"^(?:net\d|ipconfig\d)")]
    private static partial Regex NetworkKey();

    [GeneratedRegex(@"^(?:hostpci\d|usb\d|cpu$|args$|machine$|watchdog$|scsihw$|bios$|boot$)")]
    private static partial Regex HardwareKey();

    [GeneratedRegex(@"^(?:mp\d|dev\d|rootfs$|lxc\.|features$|unprivileged$)")]
    private static partial Regex ContainerKey();

    [GeneratedRegex(
        @"\b(?:server|export|share|path|portal|target|username|datastore|fingerprint|port|options|disable|nodes|namespace|smbversion)$"
    )]
    private static partial Regex ConnectionKey();

    [GeneratedRegex(@"\b(?:(?:mbps|iops)\w*|rate)=[\d.]+")]
    private static partial Regex RateLimit();

    [GeneratedRegex(@"mount|pre-start|cgroup|apparmor", RegexOptions.IgnoreCase)]
    private static partial Regex MountError();

    [GeneratedRegex(
        @"storage|datastore|fingerprint|permission|authenticat|owner check|namespace",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex StorageError();

    [GeneratedRegex(@"does not exist|no such|not found|no PCI device|resource busy", RegexOptions.IgnoreCase)]
    private static partial Regex MissingResource();

    [GeneratedRegex(@"^(?:lxc-pve|lxcfs|pve-container|apparmor)")]
    private static partial Regex ContainerPackage();

    [GeneratedRegex(@"^(?:pve-qemu-kvm|qemu-server|pve-edk2-firmware|swtpm)")]
    private static partial Regex QemuPackage();
}
