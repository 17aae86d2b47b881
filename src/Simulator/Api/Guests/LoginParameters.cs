using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Simulator.Api;

/// <summary>The rules for a guest's password and SSH keys.</summary>
internal static partial class LoginParameters
{
    public static void Validate(ApiCall call)
    {
        if (call.GetOptional("password") is { Length: < 5 })
        {
            throw PveException.InvalidParameter("password", "value must be at least 5 characters long");
        }

        var encoded = call.GetOptional("sshkeys");
        if (encoded is not null && !UrlEncoded().IsMatch(encoded))
        {
            throw PveException.InvalidParameter("sshkeys", $"invalid format - invalid urlencoded string: {encoded}");
        }

        var keys = encoded is null ? call.GetOptional("ssh-public-keys") : Uri.UnescapeDataString(encoded);
        if (keys?.Split('\n', StringSplitOptions.RemoveEmptyEntries).All(PublicKey().IsMatch) is false)
        {
            throw PveException.Failed("SSH public key validation error");
        }
    }

    /// <summary>Stands in for the crypt hash that Proxmox stores when <c>cipassword</c> is changed.</summary>
    public static string Hash(string password) =>
        "$5$simulated$" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)));

    /// <summary>Returns a setting as the API shows it.</summary>
    public static string? Mask(string key, string? value) =>
        key == "cipassword" && value is not null ? "**********" : value;

    [GeneratedRegex(@"\A[-%a-zA-Z0-9_.!~*'()]*\z")]
    private static partial Regex UrlEncoded();

    [GeneratedRegex(@"(?:ssh|ecdsa|sk)-\S+ [A-Za-z0-9+/]+")]
    private static partial Regex PublicKey();
}
