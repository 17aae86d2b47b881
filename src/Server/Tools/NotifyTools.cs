using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Tools;

/// <summary>Writes to people by the channels that an administrator set up; nobody can name another recipient.</summary>
internal sealed class NotifyTools(Bulletin bulletin)
{
    [Tool(Tier.Yellow, Outside = false, Sends = true, Plan = nameof(PlanNotify)), ClusterWide]
    [Description(
        "Sends people a short message by the notification channels that are set up (mail, chat, phone): by all of them, or by the one that is named. Tells which took it; the others are tried again for a day."
    )]
    public async Task<Rows<NotifiedRow>> NotifyAsync(
        [Length(1, 200)] string text,
        ToolRun run,
        [Length(1, 40)] string? channel = null,
        CancellationToken cancellationToken = default
    )
    {
        var known = await bulletin.ChannelsAsync(cancellationToken);
        if (known.Count == 0)
        {
            throw new ReadFailedException(
                "No notification channel is set up; an administrator adds one under Settings, Notifications."
            );
        }

        if (channel is not null && !known.Contains(channel, StringComparer.OrdinalIgnoreCase))
        {
            throw new ReadFailedException(
                $"There is no channel {PlainText.Shown(channel, 40)}; there are {string.Join(", ", known)}."
            );
        }

        var posted = await bulletin.PostAsync(text, run.Caller.Person ?? run.Caller.Actor, channel, cancellationToken);
        return new([.. posted.Select(p => new NotifiedRow(p.Channel, p.State is DeliveryState.Sent))], 0, []);
    }

    private static Plan PlanNotify(string text, string? channel) =>
        new() { Summary = $"People are told {(channel is null ? "by all channels" : $"by {channel}")}: {text}" };
}

public sealed record NotifiedRow(string Channel, bool Taken);
