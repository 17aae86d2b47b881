using System.Globalization;
using Jarvis.Gate.Hosting;
using Jarvis.Operations.Guests;

namespace Jarvis.Automation.Schedules;

/// <summary>Finds the active and paused schedules whose <c>guest</c> argument is one guest.</summary>
internal sealed class GuestScheduleSource(ScheduleStore store) : IGuestScheduleSource
{
    public async Task<IReadOnlyList<string>> GetActionTitlesAsync(
        string cluster,
        int vmid,
        CancellationToken cancellationToken
    )
    {
        var guest = vmid.ToString(CultureInfo.InvariantCulture);
        return
        [
            .. (await store.ListAsync(cancellationToken))
                .Where(s => s.Cluster == cluster && (s.Paused || s.NextRunAt is not null))
                .Where(s => new ScheduledAction(s.Tool, s.Approval.Arguments).GetArgument("guest") == guest)
                .Select(s => ApprovalDescriber.GetTitle(s.Tool))
                .Distinct(),
        ];
    }
}
