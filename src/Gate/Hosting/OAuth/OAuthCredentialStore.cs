using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Gate.Hosting;

/// <summary>The OAuth grants of an account, also those whose code has not been redeemed.</summary>
internal sealed class OAuthCredentialStore() : CredentialStore(CredentialKinds.ConnectedApps, "connected app")
{
    protected override bool Exists(AppDbContext context) => context.HasTable<OAuthGrantEntity>();

    protected override IEnumerable<string> ListNames(AppDbContext context, string user) =>
        context.Set<OAuthGrantEntity>().Where(e => e.Owner == user).Select(e => e.Name).ToList();

    protected override void Revoke(AppDbContext context, string user) =>
        context.Set<OAuthGrantEntity>().Where(e => e.Owner == user).ExecuteDelete();
}
