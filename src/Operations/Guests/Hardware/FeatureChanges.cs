using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The features to turn on or off. Null leaves a feature as it is.</summary>
internal sealed record ContainerFeatures(bool? Nesting, bool? Keyctl, bool? Fuse, bool? Mknod, bool? Nfs, bool? Cifs);

/// <summary>Works out a change to some features of a container, which keeps all others.</summary>
internal static class FeatureChanges
{
    public const string UndoText = "restore the previous features";

    private const string Key = "features";

    /// <exception cref="WrongStateException">The guest is a VM, or nothing would change.</exception>
    public static DeviceChange Set(EditedGuest guest, ContainerFeatures request)
    {
        if (guest.IsVm)
        {
            throw new WrongStateException($"{guest.Name} is a VM, and only containers have these features.");
        }

        (string Name, string Label, bool? IsOn)[] requested =
        [
            ("nesting", "Nesting", request.Nesting),
            ("keyctl", "keyctl", request.Keyctl),
            ("fuse", "FUSE", request.Fuse),
            ("mknod", "Create device nodes", request.Mknod),
            ("nfs", "NFS", request.Nfs),
            ("cifs", "SMB/CIFS", request.Cifs),
        ];
        var before = guest.Config[Key] ?? "";
        var changed = Array.FindAll(requested, feature => feature.IsOn == !IsEnabled(before, feature.Name));
        if (changed.Length == 0)
        {
            throw StateErrors.AlreadyDone($"{guest.Name} already has these features.");
        }

        var after = changed.Aggregate(before, (text, feature) => With(text, feature.Name, feature.IsOn is true));
        JsonObject undo = new(changed.Select(f => KeyValuePair.Create(f.Name, (JsonNode?)(f.IsOn is false))));
        PlanWarning[] warnings = request.Nesting switch
        {
            true => ["Nesting lets the container read more of the node's /proc and /sys."],
            false => ["Docker and current versions of systemd need nesting, so the container may not start properly."],
            null => [],
        };
        if (request.Fuse is true)
        {
            warnings = [.. warnings, "With a FUSE mount, the container can hang during a snapshot or a backup."];
        }

        return new(
            Key,
            after.Length == 0
                ? new Dictionary<string, string> { ["delete"] = Key }
                : new Dictionary<string, string> { [Key] = after },
            new()
            {
                Summary = $"Change the features of {guest.Name}.",
                Changes =
                [
                    .. changed.Select(f => new Change(f.Label, Format(f.IsOn is false), Format(f.IsOn is true))),
                ],
                WarningDetails = [.. warnings, .. guest.WarnOfNextStart()],
                Undo = UndoText,
                Binds = [$"{Key}: {before}"],
                BindsOnlyState = true,
            }
        )
        {
            Previous = string.Join("; ", changed.Select(f => $"{f.Name}: {Format(f.IsOn is false)}")),
            Undo = UndoCall.Create("set_container_features", guest.Handle, undo),
        };
    }

    private static bool IsFileSystem(string feature) => feature is "nfs" or "cifs";

    private static string[] GetFileSystems(string features) =>
        PropertyString.Parse(features, "")["mount"]?.Split(';', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static bool IsEnabled(string features, string feature) =>
        IsFileSystem(feature)
            ? GetFileSystems(features).Contains(feature, StringComparer.Ordinal)
            : PropertyString.Parse(features, "")[feature] is "1" or "on" or "yes" or "true";

    private static string With(string features, string feature, bool isOn)
    {
        if (!IsFileSystem(feature))
        {
            return PropertyText.With(features, feature, isOn ? "1" : null);
        }

        var others = GetFileSystems(features).Where(type => type != feature);
        var types = string.Join(';', isOn ? others.Append(feature) : others);
        return PropertyText.With(features, "mount", types.Length == 0 ? null : types);
    }

    private static string Format(bool isOn) => isOn ? "on" : "off";
}
