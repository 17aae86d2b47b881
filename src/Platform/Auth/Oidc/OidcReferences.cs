using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The scopes of the group mappings. They stay, because without one a later, wider mapping could apply.</summary>
internal sealed class OidcReferences(Documents<OidcSettings> providers) : IReferenceSource<OidcSettingsRequest>
{
    private const string Effect = "It is kept, and would give access to a later cluster with this ID.";

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken) =>
        from mapping in (await providers.FindAsync("", cancellationToken))?.Mappings ?? []
        from target in ReferenceTarget.From(mapping.Scope)
        select new Reference(target, $"Single sign-on group {mapping.Group}", Effect)
        {
            PublicSetting = "A group mapping of single sign-on",
        };

    public IEnumerable<ReferenceTarget> Read(OidcSettingsRequest request) =>
        (request.Settings?.Mappings ?? []).SelectMany(m => ReferenceTarget.From(m?.Scope));
}
