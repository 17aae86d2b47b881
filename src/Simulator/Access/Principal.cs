namespace Jarvis.Simulator.Access;

/// <summary>The authenticated caller: a user with a ticket, or one of the user's API tokens.</summary>
internal sealed record Principal(string User, string? TokenId = null)
{
    public const string Root = "root@pam";

    public bool IsToken => TokenId is not null;
    public bool IsRoot => User == Root && TokenId is null;

    /// <summary>The name as it appears in UPIDs and logs.</summary>
    public string Name { get; } = TokenId is null ? User : $"{User}!{TokenId}";

    public static Principal Parse(string name)
    {
        var separator = name.IndexOf('!', StringComparison.Ordinal);
        return separator < 0 ? new(name) : new(name[..separator], name[(separator + 1)..]);
    }
}
