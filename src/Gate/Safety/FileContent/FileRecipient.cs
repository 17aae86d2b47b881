namespace Jarvis.Safety;

/// <summary>A hosted model or an API key, which receives file content only with a user's consent.</summary>
/// <param name="Id">Never shared with another model or key, also not with a later one of the same name.</param>
/// <param name="Name">The name in a sentence.</param>
public sealed record FileRecipient(string Id, string Name)
{
    public const string ModelPrefix = "model:";
    public const string KeyPrefix = "key:";

    public bool IsKey => Id.StartsWith(KeyPrefix, StringComparison.Ordinal);

    /// <summary>The address is part of the identity, so consent does not follow a model to another server.</summary>
    public static FileRecipient ForModel(string name, Uri address) =>
        new($"{ModelPrefix}{name}@{PreparedToolCall.Hash(address.GetLeftPart(UriPartial.Path))}", name);

    public static FileRecipient ForKey(string name, Guid? id) =>
        new($"{KeyPrefix}{name}@{id}", $"the API key “{name}”");

    /// <summary>Returns null for a caller that has no key.</summary>
    internal static FileRecipient? FromCaller(Caller caller) =>
        caller switch
        {
            Caller.ApiKey key => ForKey(key.Key, key.KeyId),
            Caller.McpClient client => ForKey(client.Key, client.KeyId),
            _ => null,
        };
}

/// <summary>The consent to read file content that approving a request gives.</summary>
/// <param name="Recipient">The model or key that would receive the content.</param>
/// <param name="IsOnlyReason">Whether the call is a read that needs no approval otherwise.</param>
public sealed record FileConsentRequest(FileRecipient Recipient, bool IsOnlyReason);
