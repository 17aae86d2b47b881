using System.Text.RegularExpressions;

namespace Jarvis.Server.Evaluation;

/// <summary>A simulator fault, written as <c>kind target name=value name="two words"</c>.</summary>
internal sealed partial record ScenarioFault(string Kind, string Target, Dictionary<string, string> Params)
{
    /// <summary>Returns null if the text has another form.</summary>
    public static ScenarioFault? Parse(string text)
    {
        var match = Syntax().Match(text);
        if (!match.Success)
        {
            return null;
        }

        var parameters = match
            .Groups["name"]
            .Captures.Zip(match.Groups["value"].Captures, (name, value) => KeyValuePair.Create(name.Value, value.Value))
            .DistinctBy(parameter => parameter.Key);
        return new(match.Groups["kind"].Value, match.Groups["target"].Value, new(parameters));
    }

    [GeneratedRegex(
        @"\A(?<kind>\S+) (?<target>\S+)(?: (?<name>[\w-]+)=(?:""(?<value>[^""]*)""|(?<value>[^\s""=]*)))*\z"
    )]
    private static partial Regex Syntax();
}
