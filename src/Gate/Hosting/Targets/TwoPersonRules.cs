using System.Globalization;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Predicts whether the two-person rule applies to a previewed call, without a call to Proxmox. The gate reports that only
/// on a real request.
/// </summary>
internal sealed class TwoPersonRules(SafetyKernel kernel, TargetStateProvider states)
{
    public bool AppliesTo(IEnumerable<Touched> targets)
    {
        TargetRule[] rules = [.. kernel.Options.TwoPersons, .. kernel.Policy.Current.TwoPersons];
        return targets.SelectMany(GetAffected).Select(Refresh).Any(state => rules.Any(rule => rule.Fits(state)));
    }

    /// <summary>Interrupting a node or storage also affects its guests.</summary>
    private static IEnumerable<TargetState> GetAffected(Touched target) =>
        target.State.Holds.Where(_ => target.Effect >= Effect.Interrupts).Prepend(target.State);

    /// <summary>A guest's tags and pool can have changed since the preview.</summary>
    private TargetState Refresh(TargetState state) =>
        state.Target is { Kind: Kind.Guest } guest
            ? states.FindGuest(guest.Cluster, int.Parse(guest.Id, CultureInfo.InvariantCulture)) ?? state
            : state;
}
