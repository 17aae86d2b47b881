using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>The API keys of an account.</summary>
internal sealed class ApiKeyCredentialStore() : CredentialStore(CredentialKinds.ApiKeys, "API key")
{
    protected override bool Exists(AppDbContext context) => context.HasTable<ApiKeyEntity>();

    protected override IEnumerable<string> ListNames(AppDbContext context, string user) =>
        context.Set<ApiKeyEntity>().Where(e => e.Owner == user).Select(e => e.Name).ToList();

    protected override void Revoke(AppDbContext context, string user) =>
        context.Set<ApiKeyEntity>().Where(e => e.Owner == user).ExecuteDelete();
}
