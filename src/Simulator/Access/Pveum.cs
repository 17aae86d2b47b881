using System.Text;

namespace Jarvis.Simulator.Access;

/// <summary>Runs the <c>pveum</c> commands that create a user, roles, a token and their permissions, as root would.</summary>
internal static class Pveum
{
    private const string Supported = "user add, role add, role modify, user token add and acl modify";

    /// <returns>The last token that the script created, as USER@REALM!ID=SECRET; null if it created none.</returns>
    /// <exception cref="ArgumentException">A command is not supported, or Proxmox would refuse it.</exception>
    public static string? Run(AccessControl access, string script)
    {
        string? token = null;
        foreach (var words in SplitCommands(script))
        {
            try
            {
                token = RunCommand(access, words) ?? token;
            }
            catch (PveException e)
            {
                throw new ArgumentException($"'{string.Join(' ', words)}' failed: {e.Message}", e);
            }
        }

        return token;
    }

    private static string? RunCommand(AccessControl access, string[] words)
    {
        switch (words)
        {
            case ["pveum", "user", "add", var user, .. var rest]:
                access.Add(user).Comment = ParseOptions(rest, "--comment").GetValueOrDefault("--comment");
                return null;
            case ["pveum", "role", "add", var role, .. var rest]:
                access.AddRole(role, SplitList(ParseOptions(rest, "--privs"), "--privs"));
                return null;
            case ["pveum", "role", "modify", var role, .. var rest]:
                ModifyRole(access, role, ParseOptions(rest, "--privs", "--append"));
                return null;
            case ["pveum", "user", "token", "add", var user, var id, .. var rest]:
                return AddToken(access, user, id, ParseOptions(rest, "--privsep"));
            case ["pveum", "acl", "modify", var path, .. var rest]:
                ModifyAcl(access, path, ParseOptions(rest, "--roles", "--users", "--tokens"));
                return null;
            default:
                throw PveException.Failed($"the simulator supports only pveum {Supported}");
        }
    }

    private static string AddToken(AccessControl access, string user, string id, Dictionary<string, string> options)
    {
        var owner = access.Require(user);
        if (owner.Tokens.ContainsKey(id))
        {
            throw PveException.Failed("Token already exists.");
        }

        var secret = Guid.NewGuid().ToString();
        var token = new VirtualApiToken(id, new SecretHash(secret))
        {
            PrivilegeSeparated = options.GetValueOrDefault("--privsep") != "0",
        };
        access.Write(() => owner.Tokens.Add(id, token));
        return $"{user}!{id}={secret}";
    }

    private static void ModifyRole(AccessControl access, string role, Dictionary<string, string> options) =>
        access.ModifyRole(role, SplitList(options, "--privs"), append: options.GetValueOrDefault("--append") == "1");

    private static void ModifyAcl(AccessControl access, string path, Dictionary<string, string> options)
    {
        var roles = SplitList(options, "--roles").Select(role => access.RequireRole(role).Id).ToList();
        var users = SplitList(options, "--users").Select(user => (AclKind.User, access.Require(user).Id));
        var tokens = SplitList(options, "--tokens").Select(token => (AclKind.Token, access.RequireToken(token)));
        foreach (var (kind, subject) in users.Concat(tokens).ToList())
        {
            foreach (var role in roles)
            {
                access.Grant(new Acl(path, kind, subject, role, true));
            }
        }
    }

    private static string[] SplitList(Dictionary<string, string> options, string name) =>
        options.GetValueOrDefault(name, "").Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries);

    private static Dictionary<string, string> ParseOptions(string[] words, params string[] allowed)
    {
        var options = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in words.Chunk(2))
        {
            if (pair is not [var name, var value] || !allowed.Contains(name, StringComparer.Ordinal))
            {
                throw PveException.Failed($"expected {string.Join(" or ", allowed)} with a value, not '{pair[0]}'");
            }

            options[name] = value;
        }

        return options;
    }

    /// <summary>Splits shell text at newlines, semicolons and spaces, honoring single quotes and backslashes.</summary>
    private static List<string[]> SplitCommands(string script)
    {
        List<string[]> commands = [];
        List<string> words = [];
        var word = new StringBuilder();
        var isQuoted = false;
        var isEscaped = false;
        foreach (var character in script + "\n")
        {
            if (isEscaped || (isQuoted && character != '\''))
            {
                word.Append(character);
                isEscaped = false;
            }
            else if (character == '\'')
            {
                isQuoted = !isQuoted;
            }
            else if (character == '\\')
            {
                isEscaped = true;
            }
            else if (char.IsWhiteSpace(character) || character == ';')
            {
                if (word.Length > 0)
                {
                    words.Add(word.ToString());
                    word.Clear();
                }

                if (character is '\n' or ';' && words.Count > 0)
                {
                    commands.Add([.. words]);
                    words.Clear();
                }
            }
            else
            {
                word.Append(character);
            }
        }

        return isQuoted ? throw new ArgumentException("the pveum commands have an unclosed quote") : commands;
    }
}
