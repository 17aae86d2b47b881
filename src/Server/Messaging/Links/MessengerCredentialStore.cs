using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Messaging;

/// <summary>The chat link of an account.</summary>
internal sealed class MessengerCredentialStore() : CredentialStore(CredentialKinds.ChatLink, "Telegram link")
{
    protected override bool Exists(AppDbContext context) => context.HasTable<MessengerLinkEntity>();

    protected override IEnumerable<string> ListNames(AppDbContext context, string user) =>
        context
            .Set<MessengerLinkEntity>()
            .Where(e => e.UserName == user && e.LinkedAt != DateTimeOffset.UnixEpoch)
            .Select(e => e.ChatId)
            .ToList();

    protected override void Revoke(AppDbContext context, string user) => MessengerLinkStore.End(context, user);
}
