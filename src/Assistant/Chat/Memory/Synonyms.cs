using System.Collections.Frozen;

namespace Jarvis.Assistant.Chat;

/// <summary>Homelab synonyms that an encoder trained on general English does not relate to each other.</summary>
internal static class Synonyms
{
    private const string Groups = """
        nas storage fileserver filer share
        server machine box host node computer hypervisor hardware pc
        guest vm container lxc docker workload virtual
        backup copy restore snapshot archive
        memory ram dimm gigabyte
        disk drive hdd ssd nvme
        cpu processor core load
        gpu graphics igpu video transcode conversion encode
        network lan wifi wireless wlan vlan ethernet cable
        internet online offline isp provider uplink line outage connection
        router gateway firewall opnsense pfsense
        switch mikrotik unifi gear equipment
        dns name resolve resolver pihole adguard
        address ip
        email mail smtp
        certificate tls ssl https encrypt
        domain registrar registered renewal renew
        camera surveillance nvr frigate record footage
        alarm alert warning notification notify inform told
        update upgrade patch release version firmware install
        restart reboot reset power-cycle
        electricity power energy current fuse breaker mains
        ups battery
        cost price pay bill expensive cheap tariff
        month monthly
        heating heat warm temperature thermostat cool degree climate
        solar photovoltaic panel surplus roof
        car vehicle ev
        charge load plug
        kid child children daughter son school
        wife husband spouse partner family
        dog cat pet animal
        holiday vacation travel trip away abroad
        phone mobile smartphone tablet
        photo picture image immich
        film movie tv television stream
        music song audio
        book read ebook
        document paper paperless tax invoice
        password credential vaultwarden bitwarden
        code source repository git gitea
        log journal message loki
        time clock ntp hour
        cellar basement downstairs
        attic upstairs loft roof
        garage carport shed
        rack cabinet
        key unlock lock open
        noise loud noisy quiet silent fan
        quorum vote qdevice witness tie-breaking
        remote off-site offsite outside road vpn wireguard tunnel
        visitor guest
        hack compromise breach attack intrusion
        broken faulty bad flaky defective fault fail crash
        replace swap exchange spare new
        delete remove clean throw disposable purge
        short brief concise long verbose
        answer reply response
        prefer like want wish
        call name address
        database table sql postgres mariadb mysql
        kubernetes orchestration k8s k3s
        maintenance downtime
        pool zfs raid
        scrub check verify error
        proxy reverse nginx traefik caddy
        script job task schedule cron
        office desk work
        printer print
        living lounge
        smart-home automation zigbee mqtt esphome
        """;

    private static readonly FrozenDictionary<string, string[]> QueriesByStem = (
        from line in Groups.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        let words = line.Split(' ')
        from word in words
        group string.Join(" OR ", words.Select(w => $"\"{w}\"")) by Stem(word)
    ).ToFrozenDictionary(g => g.Key, g => g.Distinct().ToArray(), StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns one full-text expression for each synonym group that contains the word.</summary>
    public static IReadOnlyList<string> GetIndexQueries(string word) => QueriesByStem.GetValueOrDefault(Stem(word), []);

    // A rough stemmer that is enough for this lookup. The full-text index has its own stemmer.
    private static string Stem(string word)
    {
        foreach (var suffix in (ReadOnlySpan<string>)["ing", "ed", "es", "s", "e"])
        {
            if (word.Length - suffix.Length >= 3 && word.EndsWith(suffix, StringComparison.OrdinalIgnoreCase))
            {
                return word[..^suffix.Length];
            }
        }

        return word;
    }
}
