using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>The owners of API keys, connected apps, wall links and chat links.</summary>
internal sealed class CredentialReferences(AccountStore accounts) : IReferenceSource, IReferenceLookup
{
    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.User];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken) =>
        await accounts.FindAccountAsync(target.Id, cancellationToken) is null;

    public async Task<IEnumerable<Reference>> ListAsync(CancellationToken cancellationToken)
    {
        List<Reference> references = [];
        foreach (var account in await accounts.ListAccountsAsync(cancellationToken))
        {
            references.AddRange(
                from credential in await accounts.ListCredentialsAsync(account.Name, cancellationToken)
                let setting = $"{char.ToUpperInvariant(credential.Noun[0])}{credential.Noun[1..]} {credential.Name}"
                select new Reference(new(ReferenceKind.User, account.Name), setting, DescribeRemoval(credential.Kind))
                {
                    PublicSetting = "A credential",
                }
            );
        }

        return references;
    }

    private static string DescribeRemoval(CredentialKinds kind) =>
        kind switch
        {
            CredentialKinds.WallLinks => "It will be revoked, unless you take it over.",
            CredentialKinds.ChatLink => "The chat gets no notifications until another account links it.",
            _ => "It will be revoked.",
        };
}
