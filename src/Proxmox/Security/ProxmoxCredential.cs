using System.Text.RegularExpressions;

namespace Jarvis.Proxmox;

/// <summary>
/// The client's credential. The secret is read on demand, so that a rotated secret file takes effect.
/// </summary>
public abstract partial record ProxmoxCredential
{
    private ProxmoxCredential() { }

    /// <summary>An API token in the form <c>user@realm!id=secret</c>.</summary>
    public sealed record Token(Func<string> Read) : ProxmoxCredential;

    /// <summary>A user name and password, which the client exchanges for a ticket.</summary>
    public sealed record Login(string User, Func<string> ReadPassword) : ProxmoxCredential;

    public static ProxmoxCredential FromToken(string token)
    {
        ValidateToken(token, "the API token");
        return new Token(() => token);
    }

    public static ProxmoxCredential FromTokenFile(string path) =>
        new Token(() => ValidateToken(File.ReadAllText(path).Trim(), $"the API token in {path}"));

    public static ProxmoxCredential FromLogin(string user, string password) =>
        new Login(ValidateUser(user), () => password);

    public static ProxmoxCredential FromLoginFile(string user, string path) =>
        new Login(ValidateUser(user), () => File.ReadAllText(path).TrimEnd('\r', '\n'));

    private static string ValidateToken(string token, string description) =>
        TokenPattern().IsMatch(token)
            ? token
            : throw new ArgumentException(
                $"{description} must look like user@realm!tokenid=secret, without quotes.",
                nameof(token)
            );

    private static string ValidateUser(string user) =>
        UserPattern().IsMatch(user)
            ? user
            : throw new ArgumentException($"'{user}' must look like user@realm, for example root@pam.", nameof(user));

    [GeneratedRegex(@"\A[^\s:/!=]+@[A-Za-z][\w.\-]*![A-Za-z][\w.\-]*=[^\s;=""']+\z")]
    private static partial Regex TokenPattern();

    [GeneratedRegex(@"\A[^\s:/!=]+@[A-Za-z][\w.\-]*\z")]
    private static partial Regex UserPattern();
}
