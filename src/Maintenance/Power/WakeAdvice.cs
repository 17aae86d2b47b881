using System.Text.Json.Serialization;
using Jarvis.Platform.Events;

namespace Jarvis.Maintenance.Power;

[JsonConverter(typeof(CamelCaseEnumConverter<JarvisLocation>))]
public enum JarvisLocation
{
    Outside,
    OnNode,
    InGuest,
}

/// <summary>Who wakes the first node after a shutdown, and what the firmware and the UPS must be set to.</summary>
public sealed record WakeAdvice(JarvisLocation Location, string Summary, IReadOnlyList<string> Requirements)
{
    private const string PowerOnAfterLoss = "set \"Restore on AC power loss\" to \"Power on\" in the firmware";

    private const string CycleOutput =
        "Make the UPS switch its output off after the shutdown, and on when the power is back. The firmware starts a node only "
        + "after it has lost power. Jarvis only reads the UPS, so this is a job for NUT on the machine with the UPS's cable.";

    private const string RaiseNutThreshold =
        "Make this plan shut down before the UPS reports a low battery, at which NUT's own upsmon shuts machines down without any order.";

    private const string EnableWakeOnLan = "enable Wake-on-LAN in the firmware and for the network interface";

    /// <summary>Whether the location is only assumed, because Jarvis cannot detect it and no user has set it.</summary>
    public bool IsLocationUnknown { get; init; }

    internal static WakeAdvice Create(ShutdownSurvey survey)
    {
        var isSingleNode = survey.Nodes.Count == 1;
        if (survey.Nodes.FirstOrDefault(node => node.RunsJarvis)?.Name is not { } own)
        {
            var (outside, woken, each) = isSingleNode
                ? ("on another machine", survey.Nodes[0].Name, survey.Nodes[0].Name)
                : ("outside this cluster", "all nodes", "every node");
            return new(
                JarvisLocation.Outside,
                survey.IsOwnLocationUnknown
                    ? $"Jarvis cannot tell where it runs. If it runs {outside}, it wakes {woken} with Wake-on-LAN."
                    : $"Jarvis runs {outside}, and wakes {woken} with Wake-on-LAN.",
                [
                    $"On {each}, {EnableWakeOnLan}. Jarvis must be in the same network, or reach its broadcast address.",
                    "Connect the machine that runs Jarvis, the NUT server and the switch to the UPS. Make them start by themselves after a power loss.",
                    $"Run the NUT server {outside} too. Otherwise Jarvis cannot see that the power is back.",
                    $"If the UPS can run empty, also {PowerOnAfterLoss}: many network cards ignore Wake-on-LAN after a complete power loss.",
                    RaiseNutThreshold,
                ]
            )
            {
                IsLocationUnknown = survey.IsOwnLocationUnknown,
            };
        }

        var guest = survey.Guests.FirstOrDefault(candidate => candidate.RunsJarvis);

        // Proxmox starts no guest without quorum, and so not Jarvis either.
        var firstNodes = guest is null || isSingleNode ? own : $"{own} and enough other nodes for quorum";
        var place = guest is null ? $"on {own}" : $"in {guest.GetDisplayName()} on {own}";
        return new(
            guest is null ? JarvisLocation.OnNode : JarvisLocation.InGuest,
            $"Jarvis runs {place}, and cannot wake that node. The firmware must start {firstNodes}. Jarvis then continues by itself.",
            [
                $"On {firstNodes}, {PowerOnAfterLoss}. \"Last state\" leaves a node off after a shutdown.",
                CycleOutput,
                .. isSingleNode
                    ? Array.Empty<string>()
                    : [$"On the other nodes, use the same setting, or {EnableWakeOnLan}."],
                RaiseNutThreshold,
            ]
        );
    }
}
