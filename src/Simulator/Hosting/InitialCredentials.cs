using Jarvis.Simulator.Access;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// Creates the initial accounts from the options. Generates a token if the options have no credentials.
/// </summary>
internal sealed class InitialCredentials(SimulatorOptions options)
{
    /// <summary>The generated token, in the form used in the Authorization header.</summary>
    public string? GeneratedToken { get; private set; }

    /// <summary>The token that <see cref="SimulatorOptions.PveumCommands"/> created.</summary>
    public string? PveumToken { get; private set; }

    public AccessControl Build(string version)
    {
        var access = new AccessControl(version);
        if (options.User is not null)
        {
            var account = GetOrAddAdmin(access, options.User, "user");
            account.Password = new SecretHash(options.Password ?? throw new ArgumentException("user needs a password"));
        }

        var token = options.Token;
        if (token is null && options.User is null)
        {
            GeneratedToken = token = $"root@pam!sim={Guid.NewGuid()}";
        }

        if (token is not null)
        {
            AddToken(access, token);
        }

        PveumToken = Pveum.Run(access, options.PveumCommands ?? "");
        return access;
    }

    private static void AddToken(AccessControl access, string text)
    {
        var separator = text.IndexOf('!', StringComparison.Ordinal);
        var equals = text.LastIndexOf('=');
        if (separator < 1 || equals < separator + 2 || !Guid.TryParse(text[(equals + 1)..], out _))
        {
            throw new ArgumentException("token must look like user@realm!name=UUID", nameof(text));
        }

        var id = text[(separator + 1)..equals];
        GetOrAddAdmin(access, text[..separator], "token").Tokens[id] = new VirtualApiToken(
            id,
            new SecretHash(text[(equals + 1)..])
        )
        {
            PrivilegeSeparated = false,
        };
    }

    private static VirtualAccount GetOrAddAdmin(AccessControl access, string user, string option)
    {
        if (user.IndexOf('@', StringComparison.Ordinal) < 1 || user.EndsWith('@'))
        {
            throw new ArgumentException($"{option} must include a realm, such as root@pam", option);
        }

        if (access.Find(user) is { } existing)
        {
            return existing;
        }

        access.Grant(new Acl("/", AclKind.User, user, VirtualRole.Administrator, true));
        return access.Add(user);
    }
}
