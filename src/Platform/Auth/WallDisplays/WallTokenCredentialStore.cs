using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>The wall links of an account.</summary>
internal sealed class WallTokenCredentialStore() : CredentialStore(CredentialKinds.WallLinks, "wall link")
{
    protected override bool Exists(AppDbContext context) => context.HasColumn<WallTokenEntity>("owner");

    protected override IEnumerable<string> ListNames(AppDbContext context, string user) =>
        WallTokenStore.QueryOwned(context, user).Select(e => e.Name).ToList();

    protected override void Revoke(AppDbContext context, string user) =>
        WallTokenStore.QueryOwned(context, user).ExecuteDelete();
}
