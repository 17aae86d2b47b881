using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Networks;

/// <summary>A guest or node that has an address.</summary>
/// <param name="Name">For the caller. It names nothing outside the caller's scope.</param>
/// <param name="Target">The guest or node.</param>
/// <param name="IsStopped">Whether it is a stopped guest.</param>
internal sealed record AddressOwner(string Name, Target Target, bool IsStopped);

/// <summary>An address that a plan assigns, and that another machine has.</summary>
/// <param name="Wanted">The address in the plan.</param>
/// <param name="Owner">The other machine.</param>
/// <param name="IsCertain">Whether both are known to use it in the same network.</param>
internal sealed record AddressConflict(AddressUse Wanted, AddressOwner Owner, bool IsCertain)
{
    /// <summary>Such as "The IP address 10.0.0.5 belongs to dns (101)".</summary>
    public string Ownership =>
        $"The {(Wanted.IsMac ? "MAC" : "IP")} address {Wanted.Address} belongs to {Owner.Name}"
        + (Owner.IsStopped ? ", which is stopped" : "");

    /// <summary>Clients list downtime before other warnings, and never collapse it.</summary>
    public PlanWarning ToWarning() =>
        PlanWarning.Downtime(
            $"{Ownership}. If both are online{(IsCertain ? "" : " in the same network")}, both lose connections."
        );
}

/// <summary>The owners of the addresses that a plan assigns, the worst conflict first.</summary>
/// <param name="Items">The conflicts.</param>
/// <param name="Unread">The machines whose addresses are unknown.</param>
internal sealed record AddressConflicts(IReadOnlyList<AddressConflict> Items, IReadOnlyList<string> Unread)
{
    private const int MaxNames = 3;

    public static AddressConflicts None { get; } = new([], []);

    /// <summary>Put these before the plan's other warnings.</summary>
    public IReadOnlyList<PlanWarning> Warnings
    {
        get
        {
            var warnings = Items.DistinctBy(item => item.Wanted.Address).Select(item => item.ToWarning());
            var unread = $"Could not check whether {NameList.Format(Unread, MaxNames)} may have the same address.";
            return Unread.Count == 0 ? [.. warnings] : [.. warnings, PlanWarning.Note(unread)];
        }
    }

    /// <summary>A guest that stays off may get another guest's address, because it can be its replacement.</summary>
    /// <param name="isOnline">Whether the machine that gets the addresses runs after the action.</param>
    /// <param name="argument">The argument that has the IP address.</param>
    /// <param name="advice">What to do instead, without a final period.</param>
    /// <returns>The warnings.</returns>
    /// <exception cref="WrongStateException">Two machines would be online with one address.</exception>
    public IReadOnlyList<PlanWarning> RequireFree(
        bool isOnline,
        string argument,
        string advice = "Choose another address"
    )
    {
        var conflict = Items.FirstOrDefault(item =>
            item is { IsCertain: true, Wanted.IsConnected: true, Owner.IsStopped: false }
            && (isOnline || item.Owner.Target.Kind is Kind.Node)
        );
        if (conflict is null)
        {
            return Warnings;
        }

        var alternative = conflict.Owner.Target.Kind is Kind.Node ? "" : ", or shut that guest down first";
        throw new WrongStateException(
            $"{conflict.Ownership}. {advice}{alternative}.",
            conflict.Wanted.IsMac ? "mac_address" : argument
        ).WithBlocker(conflict.Owner.Target);
    }
}
