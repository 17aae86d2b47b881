using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>The channel that holds the bot of the two-way chat.</summary>
internal sealed class MessengerReferences(
    Documents<MessengerSettings> store,
    MessengerSettingsEditor editor,
    ChannelStore channels
) : IReferenceSource
{
    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        var settings = await store.GetAsync(cancellationToken);
        return (await channels.ReadAsync(cancellationToken))
            .Where(channel => settings.Enabled && channel.Id == settings.ChannelId)
            .Select(channel => new Reference(
                new(ReferenceKind.Channel, channel.Name),
                "The Telegram chat",
                "It will be turned off."
            ));
    }

    public Task ReleaseAsync(ReferenceTarget removed) =>
        removed.Kind is ReferenceKind.Channel ? editor.TurnOffWithoutChannelAsync() : Task.CompletedTask;
}
