namespace Jarvis.Assistant.Chat;

/// <summary>
/// A channel on which a plan reaches the user after its answer, and may not reach them at all. A "yes" on that channel
/// confirms only plans that have arrived.
/// </summary>
internal interface IPlanDelivery
{
    bool Handles(string channel);

    Task<bool> HasDeliveredAsync(string userName, string approvalId, CancellationToken cancellationToken);
}
