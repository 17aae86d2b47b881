using Jarvis.Integrations.Clusters;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// A booting node starts its "Start at boot" guests at once: out of the cluster-wide order, on an empty battery, and
/// including those that were stopped. The option is therefore off from the shutdown until the start has finished.
/// </summary>
internal static class StartAtBootSteps
{
    /// <summary>
    /// Whether the shutdown inverts the guest's option. The guest that runs Jarvis needs it turned on. A single node
    /// may start the guests that were running by itself, but not those that were stopped.
    /// </summary>
    public static bool NeedsChange(SequenceGuest guest, int lastStage, bool isWholeCluster)
    {
        if (guest.StopsWithNode)
        {
            return guest is { WasRunning: true, StartAtBoot: false };
        }

        var mustWait = !guest.WasRunning || (isWholeCluster && !ShutdownOrder.IsEssential(guest, lastStage));
        return mustWait && guest.StartAtBoot is true;
    }

    public static async Task ChangeAsync(
        PowerSession session,
        IReadOnlyList<SequenceGuest> guests,
        CancellationToken cancellationToken
    )
    {
        await session.SaveGuestsAsync(guests, guest => guest with { IsStartAtBootChanged = true });
        await SequenceGuests.ForEachAsync(
            session,
            guests,
            (guest, handle) =>
                session.TryAsync(
                    $"turn {(guest.StopsWithNode ? "on" : "off")} \"Start at boot\" for {guest.GetDisplayName()}",
                    () => SetAsync(handle, guest.StopsWithNode, cancellationToken)
                ),
            cancellationToken
        );
    }

    public static Task RestoreAsync(PowerSession session, CancellationToken cancellationToken) =>
        SequenceGuests.ForEachAsync(
            session,
            session.Sequence.Guests.Where(guest => guest.IsStartAtBootChanged),
            (guest, handle) => session.TryAsync($"restore \"Start at boot\" for {guest.GetDisplayName()}", async () =>
                {
                    if (!await SequenceGuests.IsReplacedAsync(guest, handle, cancellationToken))
                    {
                        await SetAsync(handle, guest.StartAtBoot is true, cancellationToken);
                    }

                    await session.SaveGuestsAsync([guest], restored => restored with { IsStartAtBootChanged = false });
                }),
            cancellationToken
        );

    // Reading first avoids a write that a lock would refuse, where the earlier change never happened.
    private static async Task SetAsync(GuestHandle handle, bool value, CancellationToken cancellationToken)
    {
        var (client, node) = (handle.Client, handle.Guest.Node);
        if ((await client.GetGuestConfigNowAsync(node, handle.Type, handle.Vmid, cancellationToken)).OnBoot != value)
        {
            await client.ChangeGuestAsync(node, handle.Type, handle.Vmid, new() { OnBoot = value }, cancellationToken);
        }
    }
}
