using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// The tool that sends a message through the configured notification channels. A caller cannot choose any other
/// recipient.
/// </summary>
internal sealed class NotificationTools(MessagePublisher sender)
{
    [Tool(Tier.Yellow, Outside = false, Sends = true), ClusterWide]
    [Description(
        "Sends a short message through all configured notification channels (email, chat, phone), or "
            + "a named one. Returns which accepted it; the others are retried for a day."
    )]
    [Examples(
        "send me a notification",
        "send a test message to my phone",
        "push a message to Telegram",
        "email me that the work is done",
        "post to Discord that {node} is back",
        "ping me on ntfy",
        "text me that it is finished"
    )]
    [NoReadBack("channels do not report whether a message reached its recipient")]
    [Title("Send a notification")]
    [Phrase("send a notification")]
    [OfferedTo(Audiences.Runbook)]
    public async Task<Planned<Rows<NotifyResultRow>>> NotifyAsync(
        [Length(1, 200)] string text,
        [Length(1, 40)] string? channel = null,
        CancellationToken cancellationToken = default
    )
    {
        var channels = await sender.GetChannelNamesAsync(cancellationToken);
        if (channel is not null && !channels.Contains(channel, StringComparer.OrdinalIgnoreCase))
        {
            var available = channels.Count == 0 ? "none" : string.Join(", ", channels);
            throw new WrongStateException(
                $"There is no channel {PlainText.Shown(channel, 40)}. Available: {available}.",
                "channel"
            );
        }

        var headline = $"Send a notification {(channel is null ? "to all channels" : $"to {channel}")}";
        var plan = new Plan { Summary = $"{headline}: {text}", Headline = headline };
        return new(plan, (run, cancellationToken) =>
            SendAsync(text, channel, hasChannels: channels.Count > 0, run, cancellationToken)
        );
    }

    private async Task<Rows<NotifyResultRow>> SendAsync(
        string text,
        string? channel,
        bool hasChannels,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (!hasChannels)
        {
            throw new ReadFailedException(
                "No notification channel is set up. An administrator can add one under Settings → Notifications."
            );
        }

        var deliveries = await sender.PublishAsync(
            text,
            run.Caller.Person ?? run.Caller.Actor,
            channel,
            cancellationToken
        );
        foreach (var delivery in deliveries.Where(d => d.State is not DeliveryState.Sent))
        {
            run.Report(Verification.NotConfirmed($"{delivery.Channel} has not accepted the message"));
        }

        return new([.. deliveries.Select(p => new NotifyResultRow(p.Channel, p.State is DeliveryState.Sent))], 0, []);
    }
}

public sealed record NotifyResultRow(string Channel, bool Accepted);
