using System.Collections.Frozen;
using System.CommandLine;
using System.CommandLine.Parsing;
using Jarvis.Safety;

namespace Jarvis.Server.Cli;

/// <summary>Parses the arguments of a <see cref="CommandDefinition"/> with System.CommandLine.</summary>
internal static class CommandLine
{
    // Configuration keys are open-ended and cannot be declared, so each is passed as a value of this option.
    private const string SettingOption = "--Section:Key";

    // Every command accepts these in any letter case. They can be repeated, and the last one wins.
    private static readonly FrozenDictionary<string, string> Shorthands = new Dictionary<string, string>
    {
        ["--port"] = "Server:Port",
        ["--data"] = "Data:Folder",
        ["--web"] = "Web:Root",
        ["--config"] = "config",
        ["--environment"] = "environment",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the parsed arguments, or an error message.</summary>
    public static Result<ParsedArguments, string> Parse(
        CommandDefinition definition,
        IReadOnlyList<string> args,
        CommandConsole commandConsole
    )
    {
        var (root, command) = CreateCommands(definition);
        List<string> tokens = [.. definition.Name.Split(' ')];
        if (Normalize(command, args, tokens) is { } invalid)
        {
            return invalid;
        }

        var result = root.Parse(
            tokens,
            new ParserConfiguration { EnablePosixBundling = false, ResponseFileTokenReplacer = null }
        );
        List<string> positionals = [.. command.Arguments.SelectMany(argument => Values(result.GetResult(argument)))];
        if (FindError(definition, command, result, positionals) is { } error)
        {
            return error;
        }

        // The parser gives every Boolean option an implicit result, even when it is absent.
        var flags = command
            .Options.Where(option => !IsSetting(option.Name) && result.GetResult(option) is { Implicit: false })
            .ToDictionary(option => option.Name, option => Values(result.GetResult(option)).FirstOrDefault(""));
        var settings = result
            .Tokens.Zip(result.Tokens.Skip(1))
            .Where(pair => pair.First.Type == TokenType.Option && IsSetting(pair.First.Value))
            .Select(pair =>
                Shorthands.TryGetValue(pair.First.Value, out var key)
                    ? $"--{key}={pair.Second.Value}"
                    : $"--{pair.Second.Value}"
            );
        return new ParsedArguments(positionals, flags, [.. settings], commandConsole);
    }

    private static (Command Root, Command Leaf) CreateCommands(CommandDefinition definition)
    {
        var root = new Command("jarvis");
        var command = root;
        foreach (var word in definition.Name.Split(' '))
        {
            var child = new Command(word);
            command.Subcommands.Add(child);
            command = child;
        }

        foreach (
            var name in definition
                .Usage.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Take(definition.PositionalCount)
        )
        {
            command.Arguments.Add(new Argument<string>(name));
        }

        foreach (var name in Shorthands.Keys.Append(SettingOption))
        {
            command.Options.Add(new Option<string[]>(name) { Arity = ArgumentArity.OneOrMore });
        }

        foreach (var option in definition.Flags.Select(f => CreateOption(f.Flag)).Where(o => !IsSetting(o.Name)))
        {
            command.Options.Add(option);
        }

        return (root, command);
    }

    private static Option CreateOption(string flag)
    {
        if (flag.EndsWith('='))
        {
            return new Option<string>(flag[..^1]) { Arity = ArgumentArity.ExactlyOne };
        }

        if (flag.EndsWith(']'))
        {
            return new Option<string>(flag.Split(' ')[0]) { Arity = ArgumentArity.ZeroOrOne };
        }

        return new Option<bool>(flag) { Arity = ArgumentArity.Zero };
    }

    /// <summary>Rewrites the forms that System.CommandLine would misread.</summary>
    /// <returns>An error message, or null.</returns>
    private static string? Normalize(Command command, IReadOnlyList<string> args, List<string> tokens)
    {
        var expectsValue = false;
        for (var i = 0; i < args.Count; i++)
        {
            var (name, value) = Split(args[i]);
            var isLongOption = name.StartsWith("--", StringComparison.Ordinal);
            var option = command.Options.FirstOrDefault(o =>
                o.Name.Equals(name, IsSetting(o.Name) ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal)
            );
            if (expectsValue && !isLongOption)
            {
                tokens.Add(args[i]);
                expectsValue = false;
            }
            else if (expectsValue)
            {
                break;
            }
            else if (name.Contains(':', StringComparison.Ordinal) && (isLongOption || value is not null))
            {
                if (value is null && (++i == args.Count || args[i].StartsWith("--", StringComparison.Ordinal)))
                {
                    return $"{name} needs a value.";
                }

                tokens.Add(SettingOption);
                tokens.Add($"{name.TrimStart('-', '/')}={value ?? args[i]}");
            }
            else if (option is null)
            {
                // The parser would accept an unknown option as a file name.
                if (name.StartsWith('-'))
                {
                    return $"Unknown option '{name}'.";
                }

                tokens.Add(args[i]);
            }
            else if (value is null)
            {
                tokens.Add(option.Name);
                expectsValue = option.Arity.MinimumNumberOfValues > 0;
            }
            else if (option.Arity.MaximumNumberOfValues == 0)
            {
                return $"{name} takes no value.";
            }
            else
            {
                // As one token, "--data=" would take the next argument as its value.
                tokens.Add(option.Name);
                tokens.Add(value);
            }
        }

        return expectsValue ? $"{tokens[^1]} needs a value." : null;
    }

    private static string? FindError(
        CommandDefinition definition,
        Command command,
        ParseResult result,
        List<string> positionals
    )
    {
        var repeated = command.Options.FirstOrDefault(option =>
            !IsSetting(option.Name) && result.GetResult(option) is { IdentifierTokenCount: > 1 }
        );
        if (repeated is not null)
        {
            return $"{repeated.Name} can be given only once.";
        }

        if (result.UnmatchedTokens.Count > 0)
        {
            return $"Unexpected argument '{result.UnmatchedTokens[0]}'.";
        }

        if (positionals.Count < definition.PositionalCount)
        {
            return $"{command.Arguments[positionals.Count].Name} is missing.";
        }

        return result.Errors.Count > 0 ? result.Errors[0].Message : null;
    }

    private static bool IsSetting(string option) => option == SettingOption || Shorthands.ContainsKey(option);

    private static IEnumerable<string> Values(SymbolResult? result) =>
        result?.Tokens.Select(token => token.Value) ?? [];

    private static (string Name, string? Value) Split(string arg) =>
        arg.IndexOf('=', StringComparison.Ordinal) is var at and > 0
        && (arg[0] is '-' or '/' || arg[..at].Contains(':', StringComparison.Ordinal))
            ? (arg[..at], arg[(at + 1)..])
            : (arg, null);
}
